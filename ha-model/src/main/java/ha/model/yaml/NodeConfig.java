package ha.model.yaml;

import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * What a daemon must know before it knows the cluster.
 *
 * @param node its name, as in the definitions
 * @param stateDirectory holds the ledger; one daemon at a time
 * @param runDirectory holds what need not survive a reboot: sockets, pid files of resources
 * @param keyFile the cluster's key
 * @param previousKeyFile accepted as well while keys are being changed
 * @param clusterFile definitions to begin with, read only while the ledger holds none
 * @param socket of the API
 * @param agentDirectory jars with further agents
 * @param watchdog device (or pipe) that resets this machine when it is not fed
 * @param metrics where they are served over HTTP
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
    Console console) {
  /** Where it is unless somebody says otherwise. */
  public static final String USUAL_FILE = "/etc/had/had.yaml";

  /** What relative names of files in definitions start from. */
  public Path directory() {
    return clusterFile.toAbsolutePath().resolveSibling(".").normalize();
  }

  /**
   * This machine's watchdog.
   *
   * @param timeout whole seconds from 2 to 300 without being fed until the machine is reset
   */
  public record Watchdog(Path path, Duration timeout) {}

  /**
   * This node's web console.
   *
   * @param address port 0: any that is free
   * @param certificate absent: the daemon makes one
   * @param key of that certificate; absent: it is in the same file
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
