package ha.daemon.alert;

import ha.agents.Tools;
import ha.posix.ProgramFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A stand-in for {@code crm_attribute} that returns the cluster name, which is all that alert
 * agents query. It is a temporary file for one delivery, because the daemon's directories are
 * private or mounted noexec.
 *
 * @param directory empty if the file cannot be written, so that a full disk does not block alerts
 */
record ClusterNameTool(Optional<Path> directory) implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final String NAME = "crm_attribute";
  private static final String FOR_ALL = "rwxr-xr-x";
  private static final String SCRIPT =
      """
      #!/bin/sh
      case "$*" in
        *cluster-name*) printf '%s\\n' "$HA_CLUSTER_NAME" ;;
        *) echo "crm_attribute: an alert agent can query only cluster-name" >&2; exit 105 ;;
      esac
      """;

  /** Tries to create the tool under the given directory. */
  static ClusterNameTool in(Path temporary) {
    Optional<Path> made = Optional.empty();
    try {
      Path directory = Files.createTempDirectory(temporary, "had-alert-");
      made = Optional.of(directory);
      ProgramFiles.write(directory.resolve(NAME), FOR_ALL, SCRIPT);
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(FOR_ALL));
      return new ClusterNameTool(made);
    } catch (IOException e) {
      LOG.warn("cannot provide {} to the alert agent: {}", NAME, e.toString());
      made.ifPresent(ClusterNameTool::remove);
      return new ClusterNameTool(Optional.empty());
    }
  }

  /** Adds the tool to an agent's environment. */
  void offer(String cluster, Map<String, String> variables) {
    variables.put("HA_CLUSTER_NAME", cluster);
    directory.ifPresent(
        here -> variables.put("PATH", here + ":" + variables.getOrDefault("PATH", Tools.PATH)));
  }

  @Override
  public void close() {
    directory.ifPresent(ClusterNameTool::remove);
  }

  private static void remove(Path directory) {
    try {
      Files.deleteIfExists(directory.resolve(NAME));
      Files.deleteIfExists(directory);
    } catch (IOException e) {
      LOG.warn("cannot remove {}: {}", directory, e.toString());
    }
  }
}
