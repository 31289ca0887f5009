package ha.agents.xen;

import static ha.host.xen.XenDriver.XL;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.agents.Seen;
import ha.agents.vm.GuestShutdown;
import ha.agents.vm.ResumePermit;
import ha.host.xen.Domain;
import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.List;

/** Asks a domain to shut down, and waits for it while enough time is left to destroy it. */
record DomainShutdown(
    AgentCall call,
    Hypervisor xen,
    DomainIdentity identity,
    DomainProcesses processes,
    ClusterView cluster,
    ResumePermit permit) {
  private static final Duration MIN_POLL = Duration.ofMillis(500);
  private static final Duration MAX_POLL = Duration.ofSeconds(5);

  /** Success does not mean that the domain is gone. {@link DomainDestroyer} ensures that. */
  AgentResult run() throws InterruptedException {
    int asked = -1;
    while (true) {
      MonoTime started = call.clock().now();
      Seen<List<Domain>> look = xen.look();
      if (!(look instanceof Seen.Known(List<Domain> domains))) {
        return look.problem();
      }
      Domain domain = identity.in(domains).orElse(null);
      if (domain == null) {
        return AgentResult.OK;
      }
      boolean paused = domain.state() == Domain.State.PAUSED;
      boolean alive = domain.isAlive();
      if (!GuestShutdown.hasTimeLeft(call, cluster)) {
        return alive ? GuestShutdown.expired(call, cluster) : AgentResult.OK;
      }
      if (!alive && !(domain.id() == asked && isBeingRemoved(domain))) {
        return AgentResult.OK;
      }
      Duration pause = pauseAfter(call.clock().now().since(started));
      String id = Integer.toString(domain.id());
      // xl also pauses a domain while it creates it again after a reboot.
      if (paused && asked < 0) {
        if (!permit.allows(call)) {
          return GuestShutdown.unclean("the domain was paused, and it cannot be resumed safely");
        }
        xen.change(XL.resume(id));
      }
      // A domain that restarts instead of powering off comes back with another ID.
      if (domain.mayRun()
          && domain.id() != asked
          && xen.change(XL.shutdown(id)) instanceof AgentResult.Ok) {
        asked = domain.id();
      }
      call.pause(pause);
    }
  }

  /**
   * The xl process of a domain destroys it after a power-off. A second destroy runs the hotplug
   * scripts twice, which can leave a loop device that keeps the file system busy.
   */
  private boolean isBeingRemoved(Domain domain) {
    return domain.reason().equals("poweroff") && processes.isWatched();
  }

  /** When many guests stop together, the queries must leave CPU time for the hotplug scripts. */
  private Duration pauseAfter(Duration query) {
    return Durations.max(MIN_POLL, Durations.min(query.multipliedBy(3), call.share(16, MAX_POLL)));
  }
}
