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
 * What there is of the lock manager on a machine.
 *
 * @param system root of the machine's file systems
 */
record DlmMachine(Path system) {
  private static final String DAEMON = "dlm_controld";

  /** What the daemon runs when it has lost a node, or that it runs nothing (dlm.conf(5)). */
  private static final Pattern ASKS = Pattern.compile("(?m)^(fence_all|device)\\s+\\S");

  /**
   * That it does not ask, at all or when it starts. One that starts without asking takes a node
   * that it does not see for one without locks.
   */
  private static final Pattern NEVER_ASKS =
      Pattern.compile("(?m)^enable_(startup_)?fencing\\s*=\\s*0");

  /** The same as a word for the daemon, which counts more. */
  private static final Pattern TOLD_NOT_TO_ASK =
      Pattern.compile("(^|\\s)(-[fs]|--enable_(startup_)?fencing)[\\s=]*0");

  /**
   * Processes of the daemon.
   *
   * @throws IOException if processes cannot be seen
   */
  List<Long> daemons() throws IOException {
    return new ProcFs(system.resolve("proc"))
        .alive().stream().filter(p -> p.name().equals(DAEMON)).map(ProcessView::pid).toList();
  }

  /**
   * Whether the daemon asks somebody if a lost node is off before it gives away the node's locks.
   *
   * @param arguments what the daemon is told beside its configuration
   * @throws IOException if its configuration cannot be read
   */
  boolean asksWhoIsOff(String arguments) throws IOException {
    Path file = system.resolve("etc/dlm/dlm.conf");
    String text = Files.exists(file) ? TextFile.readAny(file) : "";
    return ASKS.matcher(text).find()
        && !NEVER_ASKS.matcher(text).find()
        && !TOLD_NOT_TO_ASK.matcher(arguments).find();
  }

  /** What dlm_controld writes when it has joined its cluster; empty if that is not known. */
  String cluster() {
    try {
      return Files.readString(system.resolve("sys/kernel/config/dlm/cluster/cluster_name")).strip();
    } catch (IOException e) {
      // mount(8) will tell; this was only to say it in better words.
      return "";
    }
  }

  /** Whether the kernel's settings of the lock manager can be seen, which lie in configfs. */
  boolean hasConfiguration() {
    return Files.isDirectory(system.resolve("sys/kernel/config/dlm"));
  }

  /**
   * Lockspaces that the kernel holds, one for each file system that is mounted.
   *
   * @throws IOException if they cannot be seen
   */
  List<String> lockspaces() throws IOException {
    return O2cbKernel.entries(system.resolve("sys/kernel/dlm"));
  }
}
