package ha.host;

import java.util.List;
import java.util.regex.Pattern;

/** Queries of the kernel's message buffer. */
public final class KernelLog {
  private static final Pattern OOM_KILL = Pattern.compile("Killed process (\\d{1,9}) \\(");

  private KernelLog() {}

  /** The IDs of the processes that the OOM killer has ended, for the host or for a cgroup. */
  public static ToolQuery<List<Long>> oomKills() {
    return new ToolQuery<>(
        List.of("dmesg", "--level=err"),
        log -> ToolText.found(OOM_KILL, log).map(Long::valueOf).toList());
  }
}
