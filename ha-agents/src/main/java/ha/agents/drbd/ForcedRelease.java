package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.ToolRun;
import ha.agents.command.Signals;
import ha.agents.drbd.DeviceHolders.DeviceHolder;
import ha.host.drbd.DrbdState;
import ha.model.MonoTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a volume away from other holders while DRBD refuses to demote it. The alternative is a
 * fence, which ends the same holders together with every other VM (safety rule S8). It never ends a
 * hypervisor, and only DRBD's state proves the demotion.
 */
final class ForcedRelease {
  private static final Logger LOG = LoggerFactory.getLogger(ForcedRelease.class);

  /** A program such as blkid closes the device by itself. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final AgentCall call;
  private final DeviceHolders holders;
  private MonoTime next;
  private int signal = Signals.TERM;

  ForcedRelease(AgentCall call, Path system) {
    this.call = call;
    this.holders = new DeviceHolders(system);
    this.next = call.clock().now().plus(PATIENCE);
  }

  /** Call this before each attempt. */
  void ifOverdue(DrbdState state) throws InterruptedException {
    if (call.clock().now().before(next)) {
      return;
    }
    List<DeviceHolder> found = new ArrayList<>(holders.foreignProcesses());
    found.addAll(holders.inKernel());
    for (DeviceHolder holder : DeviceHolders.of(state, found)) {
      if (!isSpared(holder)) {
        LOG.warn("{} cannot be demoted, so the cluster ends {}", state.resource(), holder.text());
        end(holder);
      }
    }
    signal = Signals.KILL;
    next = call.clock().now().plus(PATIENCE);
  }

  private static boolean isSpared(DeviceHolder holder) {
    return holder instanceof DeviceHolders.ProcessHolder process
        && (process.pid() == 1 || process.isHypervisor());
  }

  private void end(DeviceHolder holder) throws InterruptedException {
    switch (holder) {
      case DeviceHolders.ProcessHolder process -> Signals.toProcess(process.pid(), signal);
      case DeviceHolders.KernelHolder kernel ->
          new ToolRun(call).changeBy(call.clock().now().plus(PATIENCE), kernel.removal());
    }
  }
}
