package ha.agents.xen;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.MonitorRounds;
import ha.agents.Observer;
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
  /** Xen's event does not name the domain. The monitors that it triggers share one query. */
  Watch watch(AgentCall call, Observer observer) {
    return tool.watch(call.resource(), call.commands(), _ -> true, observer::changed)::close;
  }

  /** Lists the domains. A shared list is used only if it shows the monitor's domain running. */
  Seen<List<Domain>> list(AgentCall call, DomainIdentity identity) throws InterruptedException {
    try {
      Optional<List<Domain>> shared =
          MonitorRounds.includes(call)
              ? tool.read(
                  MonitorRounds.of(call, call.remaining()),
                  XenDriver.XL.domainsWithCounters(system))
              : Optional.empty();
      return shared.flatMap(identity::in).filter(Domain::mayRun).isPresent()
          ? new Seen.Known<>(shared.get())
          : Hypervisor.here(call).look();
    } catch (TimeoutException e) {
      return new Seen.Unclear<>(new AgentResult.TimedOut(String.valueOf(e.getMessage())));
    }
  }
}
