package ha.daemon;

import ha.api.ExitReasonFile;
import ha.daemon.runtime.CacheTraining;
import ha.daemon.runtime.Daemon;
import ha.daemon.runtime.StartupException;
import ha.daemon.runtime.config.SetLinks;
import ha.daemon.runtime.host.NodeHost;
import ha.daemon.runtime.host.ScratchHost;
import ha.daemon.runtime.logging.LogBuffer;
import ha.membership.links.KeyFile;
import ha.membership.links.LinksException;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Entry point of {@code had}. */
public final class Had {
  private static final int OK = 0;
  private static final int FAILED = 1;
  private static final int USAGE = 2;

  /** The output of {@code --help}. */
  public static final String HELP =
      """
      Usage: had [--foreground] [--config FILE]
             had --witness [--config FILE]
             had --create-key FILE
             had --set-links [NODE=ADDRESS[,ADDRESS...]]... [--config FILE]
             had --rehearse

        --config FILE      node-local configuration (default /etc/had/had.yaml)
        --witness          run as a witness; the configuration must list this node as a witness
        --foreground       stay in the foreground and log to standard output (the default)
        --create-key FILE  create a new cluster key, which you then copy to every node
        --set-links LINKS  set the link addresses of the nodes while this daemon is stopped, each as
                           NODE=ADDRESS[,ADDRESS...]; without arguments, print the current addresses
        --rehearse         run a temporary single-node cluster and exit; the script bin/had uses this option to
                           build its startup cache

      SIGTERM shuts down cleanly: resources are moved or stopped, then the node leaves the cluster.
      """;

  private Had() {}

  /** Runs the daemon until it is stopped. */
  public static void main(String[] args) {
    // The correct value for our small heap. Jetty would start JMX to detect it.
    System.setProperty("org.eclipse.jetty.util.referencesPerCacheLine", "16");
    int code = FAILED;
    try {
      code = run(List.of(args), System.out, System.err);
    } catch (IOException
        | NodeConfigReader.InvalidNodeConfig
        | LinksException
        | StartupException e) {
      System.err.println("had: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (code != OK) {
      System.exit(code);
    }
  }

  private static int run(List<String> args, PrintStream out, PrintStream err)
      throws IOException,
          NodeConfigReader.InvalidNodeConfig,
          LinksException,
          StartupException,
          InterruptedException {
    Path config = Path.of(NodeConfig.USUAL_FILE);
    boolean witness = false;
    Optional<List<String>> links = Optional.empty();
    for (int i = 0; i < args.size(); i++) {
      switch (args.get(i)) {
        case "--foreground" -> {}
        case "--witness" -> witness = true;
        case "--help", "-h" -> {
          out.print(HELP);
          return OK;
        }
        case "--rehearse" -> {
          return CacheTraining.run();
        }
        case "--set-links" -> {
          List<String> words =
              args.stream().skip(i + 1L).takeWhile(word -> !word.startsWith("-")).toList();
          links =
              Optional.of(Stream.concat(links.orElse(List.of()).stream(), words.stream()).toList());
          i += words.size();
        }
        case "--config", "--create-key" -> {
          if (i + 1 == args.size()) {
            err.println("had: " + args.get(i) + " needs a file");
            return USAGE;
          }
          if (args.get(i).equals("--create-key")) {
            return createKey(Path.of(args.get(i + 1)), out);
          }
          config = Path.of(args.get(++i));
        }
        default -> {
          err.println("had: unknown argument '" + args.get(i) + "'");
          err.print(HELP);
          return USAGE;
        }
      }
    }
    NodeConfig node = NodeConfigReader.read(config, finding -> err.println("had: " + finding));
    return links.isPresent() ? setLinks(node, links.get(), out, err) : serve(node, witness);
  }

  private static int setLinks(NodeConfig node, List<String> links, PrintStream out, PrintStream err)
      throws IOException {
    try {
      SetLinks.run(node, links, out);
      return OK;
    } catch (IllegalArgumentException e) {
      err.println("had: " + e.getMessage());
      return USAGE;
    }
  }

  private static int createKey(Path file, PrintStream out) throws LinksException {
    KeyFile.create(file);
    out.println("created " + file + "; copy it to every node with owner root and mode 0600");
    return OK;
  }

  private static int serve(NodeConfig config, boolean witness)
      throws StartupException, InterruptedException {
    LogBuffer log = LogBuffer.replaceStandardOutput();
    try {
      NodeHost host =
          Boolean.getBoolean(ScratchHost.PROPERTY)
              ? new ScratchHost(config.runDirectory().resolve("host"))
              : NodeHost.local();
      return Daemon.prepare(config, host, witness).serve(log::drain);
    } catch (StartupException e) {
      log.drain();
      ExitReasonFile.write(config.socket(), String.valueOf(e.getMessage()));
      throw e;
    }
  }
}
