package ha.agents.xen;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.MonitorRounds;
import ha.agents.Seen;
import ha.agents.Watch;
import ha.host.view.ToolView;
import ha.host.xen.Domain;
import ha.host.xen.XenDriver;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** The Xen agent's use of the host view. */
record XenView(ToolView<List<Domain>> tool, Path system) {
  /**
   * An event only outdates the view. An early monitor would meet each guest reboot at its start,
   * and wait for it.
   */
  Watch watch(AgentCall call) {
    return tool.watch(call.resource(), call.commands(), _ -> true, () -> {})::close;
  }

  /**
   * Lists the domains. A shared list can only confirm the known state.
   *
   * @param wasAbsent true for a monitor of a VM that this node has not had since its last stop
   */
  Seen<List<Domain>> list(AgentCall call, DomainIdentity identity, boolean wasAbsent)
      throws InterruptedException {
    try {
      Optional<List<Domain>> shared =
          MonitorRounds.includes(call)
              ? tool.read(
                  MonitorRounds.of(call, call.remaining()),
                  XenDriver.XL.domainsWithCounters(system))
              : Optional.empty();
      return shared.isPresent() && identity.in(shared.get()).map(Domain::mayRun).orElse(wasAbsent)
          ? new Seen.Known<>(shared.get())
          : Hypervisor.here(call).look();
    } catch (TimeoutException e) {
      return new Seen.Unclear<>(new AgentResult.TimedOut(String.valueOf(e.getMessage())));
    }
  }
}
