package ha.cli.command.drbd;

import ha.api.ApiError.Kind;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.host.ToolQuery;
import ha.host.ToolText;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.secret.ReplicaSecret;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** DRBD's tool {@code drbdadm}, on this node. */
final class Drbdadm {

  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

  private final Map<String, String> environment;
  private final PrintStream err;

  Drbdadm(Context context) {
    this.environment = context.environment();
    this.err = context.err();
  }

  /** Runs a command, prints its output, and returns its exit code. An error can quote a secret. */
  int run(DrbdAction action, String resource) throws InterruptedException {
    try {
      Process process =
          tool(List.of("env"), action.on(resource))
              .inheritIO()
              .redirectError(ProcessBuilder.Redirect.PIPE)
              .start();
      int code = process.waitFor();
      err.print(ReplicaSecret.masked(available(process.getErrorStream())));
      return code;
    } catch (IOException e) {
      throw new CommandFailure(
          Kind.REFUSED,
          CommandError.DRBD_RESOLVE_FAILED,
          "drbdadm cannot be run: " + e.getMessage(),
          Fix.hactl("drbd", "status"));
    }
  }

  /**
   * The state of each connection; empty if the query fails.
   *
   * @param which a resource, or {@code RESOURCE:PEER} for one connection of DRBD 9
   */
  List<String> connections(String which) {
    return query(DrbdDriver.connectionStates(which)).orElse(List.of());
  }

  /** True if the resource is known to be Secondary, and no Primary is reported. */
  boolean isSecondary(String resource) {
    return query(DrbdDriver.hasNoPrimary(resource)).orElse(false);
  }

  /**
   * Empty after a timeout. DRBD's suspended I/O can block drbdsetup in the kernel, where no signal
   * ends it, so this never waits for the end of the output.
   */
  private <T> Optional<T> query(ToolQuery<T> query) {
    ProcessBuilder tool =
        tool(List.of("timeout", Long.toString(QUERY_TIMEOUT.toSeconds())), query.words())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try {
      Process process = tool.start();
      if (!process.waitFor(QUERY_TIMEOUT)) {
        return Optional.empty();
      }
      return query.tryRead(available(process.getInputStream()));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static String available(InputStream output) throws IOException {
    return new String(output.readNBytes(output.available()), StandardCharsets.UTF_8);
  }

  /** True if a resource is connected to this peer, regardless of its other connections. */
  boolean isConnected(String resource, NodeName peer) {
    List<String> states = connections(resource + ":" + peer);
    if (states.isEmpty()) {
      // DRBD 8.4 has one connection only, and no name for it.
      states = connections(resource);
    }
    return !states.isEmpty() && states.stream().allMatch(DrbdDriver::isEstablished);
  }

  /** Runs drbdadm through a wrapper program, which searches the PATH of the given environment. */
  private ProcessBuilder tool(List<String> by, List<String> command) {
    ProcessBuilder tool = new ProcessBuilder(ToolText.concat(by, command));
    tool.environment().putAll(environment);
    return tool;
  }
}
