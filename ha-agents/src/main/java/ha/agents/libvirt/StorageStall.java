package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.ToolRun;
import ha.agents.command.ProcFs;
import ha.agents.command.ProcessView;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdStatistics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Detects storage that holds a guest's writes back. Such a guest looks hung, but its QEMU could not
 * exit, and the failed stop would get the node fenced.
 *
 * @param system the root directory
 */
record StorageStall(Path system) {
  /** Empty only if no stall was found, and everything could be checked. */
  Optional<String> cause(AgentCall call, List<ProcessView> qemu) throws InterruptedException {
    // Any volume counts, because a disk can be a file or a logical volume on top of DRBD.
    if (Files.exists(system.resolve("sys/module/drbd"))) {
      Optional<String> state =
          new ToolRun(call)
              .query(Virsh.LOCAL_RESPONSE_TIMEOUT, DrbdDriver.statistics(DrbdDriver.ALL));
      if (state.isEmpty()) {
        return Optional.of("the state of DRBD cannot be read");
      }
      if (DrbdStatistics.isAnySuspended(state.get())) {
        return Optional.of("a DRBD volume on this node has suspended its I/O");
      }
    }
    try {
      for (ProcessView process : qemu) {
        ProcFs threads = new ProcFs(system.resolve("proc/" + process.pid() + "/task"));
        if (threads.alive().stream().anyMatch(thread -> thread.state() == 'D')) {
          return Optional.of("QEMU is waiting for the storage");
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("the threads of QEMU cannot be read: " + e);
    }
  }
}
