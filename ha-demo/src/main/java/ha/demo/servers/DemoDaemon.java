package ha.demo.servers;

import ha.daemon.runtime.Daemon;
import ha.daemon.runtime.StartupException;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/** The main class of a daemon on a simulated server. No script or unit starts it. */
public final class DemoDaemon {
  private DemoDaemon() {}

  /**
   * The command line for the node with this {@code had.yaml}, which is in its server's directory.
   */
  public static List<String> command(Path config) {
    return List.of(
        System.getProperty("java.home") + "/bin/java",
        "-Xms64m",
        "-Xmx384m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
        "--enable-native-access=ALL-UNNAMED",
        "-Djdk.virtualThreadScheduler.parallelism=8",
        // A second safeguard: code that bypasses the simulation finds none of the host's tools.
        "-Dha.path=/nonexistent",
        "-cp",
        System.getProperty("java.class.path"),
        DemoDaemon.class.getName(),
        config.toString());
  }

  /** Runs until the demo kills it, or closes its standard input. */
  public static void main(String[] args)
      throws IOException,
          NodeConfigReader.InvalidNodeConfig,
          StartupException,
          InterruptedException {
    Path file = Path.of(args[0]);
    Thread.ofPlatform().daemon().start(DemoDaemon::exitWithDemo);
    NodeConfig config = NodeConfigReader.read(file, System.err::println);
    System.exit(
        Daemon.prepare(config, new DemoNodeHost(file.resolveSibling("")), false)
            .serve(System.out::flush));
  }

  private static void exitWithDemo() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // The pipe is gone in either case.
    }
    Runtime.getRuntime().halt(1);
  }
}
