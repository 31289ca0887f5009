package ha.daemon.runtime;

import ha.model.NodeName;
import ha.model.system.PrivateFiles;
import ha.model.yaml.HostName;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Keeps a daemon that was refused as a duplicate from starting again until the next boot. Otherwise
 * systemd would restart it until it happens to find the original node silent.
 */
final class DuplicateMarker {
  private final NodeName node;
  private final Path file;

  DuplicateMarker(NodeConfig config) {
    this.node = config.node();
    this.file = config.runDirectory().resolve("duplicate-of-" + node);
  }

  void set() {
    try {
      PrivateFiles.replace(file, "");
    } catch (IOException e) {
      LoggerFactory.getLogger("had").warn("cannot create {}: {}", file, e.getMessage());
    }
  }

  void requireAbsent() throws StartupException {
    if (Files.exists(file)) {
      throw new StartupException(explanation());
    }
  }

  String explanation() {
    return ("the cluster refused this daemon because node %1$s is already running on another host."
            + " If this host is a clone, disconnect it from the cluster's networks. If it is the"
            + " real %1$s, power off the other host and delete %2$s")
        .formatted(node, file);
  }

  /** Describes the conflict and its likely cause, a had.yaml copied from the other host. */
  static String takenName(NodeName node) {
    String taken =
        "had.yaml sets the node name to "
            + node
            + ", but "
            + node
            + " is already running on another server";
    return HostName.read()
        .filter(machine -> !machine.isOf(node.value()))
        .map(machine ->
            taken + "; this server's host name is " + machine.value() + ": " + machine.ifCopied())
        .orElse(taken + "; every node needs a unique name");
  }
}
