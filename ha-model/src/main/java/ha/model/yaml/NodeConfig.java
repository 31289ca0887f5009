package ha.model.yaml;

import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The node-local configuration in {@code had.yaml}.
 *
 * @param node this node's name in the cluster configuration
 * @param stateDirectory contains the replicated log; one daemon at a time
 * @param runDirectory contains files that need not survive a reboot: sockets, pid files of
 *     resources
 * @param keyFile the cluster's key
 * @param previousKeyFile accepted as well while keys are being changed
 * @param clusterFile the initial configuration, read only if the log has none
 * @param socket the API socket
 * @param agentDirectory jars with further agents
 * @param watchdog device (or pipe) that resets this host when it is not fed
 * @param metrics the address of the HTTP metrics listener
 * @param file the file that has these settings
 */
public record NodeConfig(
    NodeName node,
    Path stateDirectory,
    Path runDirectory,
    Path keyFile,
    Optional<Path> previousKeyFile,
    Path clusterFile,
    Path socket,
    Optional<Path> agentDirectory,
    Optional<Watchdog> watchdog,
    Optional<InetSocketAddress> metrics,
    Console console,
    Path file) {
  /** The default path. */
  public static final String USUAL_FILE = "/etc/had/had.yaml";

  /** The base of relative file names in the configuration. */
  public Path directory() {
    return clusterFile.toAbsolutePath().resolveSibling(".").normalize();
  }

  /**
   * This host's watchdog.
   *
   * @param timeout the time without feeding until the reset, in whole seconds from 2 to 300
   */
  public record Watchdog(Path path, Duration timeout) {}

  /**
   * This node's web console.
   *
   * @param address port 0 selects any free port
   * @param certificate empty if the daemon generates one
   * @param key the certificate's key; empty if it is in the same file
   */
  public record Console(
      Opening opening, InetSocketAddress address, Optional<Path> certificate, Optional<Path> key) {}

  /** When the console's port is open. */
  public enum Opening {
    ON_REQUEST,
    ALWAYS,
    NEVER
  }
}
