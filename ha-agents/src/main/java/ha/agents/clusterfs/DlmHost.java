package ha.agents.clusterfs;

import ha.agents.command.ProcFs;
import ha.agents.command.ProcessView;
import ha.model.system.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The state of the lock manager on a host.
 *
 * @param system the host's root directory
 */
record DlmHost(Path system) {
  private static final String DAEMON = "dlm_controld";

  /** Matches a setting that defines how the daemon fences a lost node (dlm.conf(5)). */
  private static final Pattern ASKS = Pattern.compile("(?m)^(fence_all|device)\\s+\\S");

  /**
   * Matches a setting that disables fencing or startup fencing. Without startup fencing, the daemon
   * assumes that an unseen node holds no locks.
   */
  private static final Pattern NEVER_ASKS =
      Pattern.compile("(?m)^enable_(startup_)?fencing\\s*=\\s*0");

  /** The command-line form of {@link #NEVER_ASKS}, which overrides the file. */
  private static final Pattern TOLD_NOT_TO_ASK =
      Pattern.compile("(^|\\s)(-[fs]|--enable_(startup_)?fencing)[\\s=]*0");

  /**
   * The process IDs of the daemon.
   *
   * @throws IOException if processes cannot be listed
   */
  List<Long> daemons() throws IOException {
    return new ProcFs(system.resolve("proc"))
        .alive().stream().filter(p -> p.name().equals(DAEMON)).map(ProcessView::pid).toList();
  }

  /**
   * True if the daemon waits for fencing before it releases the locks of a lost node.
   *
   * @param arguments the daemon's command-line arguments
   * @throws IOException if its configuration cannot be read
   */
  boolean asksWhoIsOff(String arguments) throws IOException {
    Path file = system.resolve("etc/dlm/dlm.conf");
    String text = Files.exists(file) ? TextFile.readAny(file) : "";
    return ASKS.matcher(text).find()
        && !NEVER_ASKS.matcher(text).find()
        && !TOLD_NOT_TO_ASK.matcher(arguments).find();
  }

  /** The name of the cluster that dlm_controld has joined; empty if unknown. */
  String cluster() {
    try {
      return Files.readString(system.resolve("sys/kernel/config/dlm/cluster/cluster_name")).strip();
    } catch (IOException e) {
      // The name only improves an error message. mount(8) still detects a mismatch.
      return "";
    }
  }

  /** True if the lock manager's settings are visible in configfs. */
  boolean hasConfiguration() {
    return Files.isDirectory(system.resolve("sys/kernel/config/dlm"));
  }

  /**
   * The kernel's lockspaces, one for each mounted file system.
   *
   * @throws IOException if they cannot be listed
   */
  List<String> lockspaces() throws IOException {
    return O2cbKernel.entries(system.resolve("sys/kernel/dlm"));
  }
}
