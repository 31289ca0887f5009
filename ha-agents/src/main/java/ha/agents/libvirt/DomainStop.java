package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.agents.Seen;
import ha.agents.command.Pause;
import ha.agents.command.ProcessView;
import ha.agents.command.Signals;
import ha.agents.libvirt.DomainStatus.Active;
import ha.agents.libvirt.DomainStatus.Inactive;
import ha.agents.libvirt.DomainStatus.OutOfTime;
import ha.agents.libvirt.DomainStatus.Phase;
import ha.agents.libvirt.DomainStatus.Unreachable;
import ha.agents.vm.GuestShutdown;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Stops a domain with increasing force: the power button, {@code virsh destroy}, SIGTERM, SIGKILL.
 *
 * @param startPending a start was interrupted, and libvirtd may still execute the request
 */
record DomainStop(
    AgentCall call, ManagedDomain domain, QemuProcesses processes, boolean startPending) {
  /** A guest that is still booting misses the power button. */
  private static final Duration BUTTON_INTERVAL = Duration.ofSeconds(2);

  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  AgentResult gracefully(ClusterView cluster) throws InterruptedException {
    return destroy(shutDown(cluster));
  }

  /** Returns the last status, when the guest has shut down or must be destroyed. */
  private DomainStatus shutDown(ClusterView cluster) throws InterruptedException {
    Virsh virsh = Virsh.local(call);
    Duration libvirtTimeout = call.share(6, MAX_WAIT);
    MonoTime giveUp = now().plus(libvirtTimeout);
    MonoTime nextPress = now();
    Pause pause = new Pause();
    while (true) {
      boolean qemuRuns = !processes.of(domain).known().equals(Optional.of(List.of()));
      DomainStatus status = virsh.status(domain, qemuRuns);
      if (status instanceof Active active && active.phase() == Phase.RUNNING) {
        giveUp = now().plus(libvirtTimeout);
        if (!now().before(nextPress)) {
          // A migration continues in libvirtd after its client has died.
          virsh.run("domjobabort", active.uuid());
          virsh.run("shutdown", active.uuid());
          nextPress = now().plus(BUTTON_INTERVAL);
        }
      } else if (status instanceof Active
          || status instanceof OutOfTime
          || !(startPending || (status instanceof Unreachable && qemuRuns))) {
        return status;
      }
      if (!now().before(giveUp) || !GuestShutdown.hasTimeLeft(call, cluster)) {
        return status;
      }
      pause.rest(call.remaining());
    }
  }

  /** Succeeds when no QEMU process is left and libvirt cannot start one. */
  AgentResult destroy(DomainStatus initial) throws InterruptedException {
    Virsh virsh = Virsh.local(call);
    DomainStatus status = initial;
    MonoTime killAt = now().plus(call.share(16, MAX_WAIT.dividedBy(4)));
    Pause pause = new Pause();
    while (true) {
      if (status instanceof OutOfTime(AgentResult result)) {
        return result;
      }
      if (status instanceof Active active) {
        virsh.run("destroy", active.uuid());
        status = virsh.status(domain);
      }
      Seen<List<ProcessView>> seen = processes.of(domain);
      if (!(seen instanceof Seen.Known(List<ProcessView> left))) {
        return seen.problem();
      }
      boolean settled =
          status instanceof Inactive
              || (status instanceof Unreachable silent && !(silent.hung() && startPending));
      if (left.isEmpty() && settled) {
        return AgentResult.OK;
      }
      int signal = now().before(killAt) ? Signals.TERM : Signals.KILL;
      left.forEach(process -> Signals.toProcess(process.pid(), signal));
      if (call.remaining().isZero()) {
        return new AgentResult.TimedOut(
            left.isEmpty() ? status.describe() : "QEMU has not exited: " + left.getFirst());
      }
      pause.rest(call.remaining());
      if (!settled) {
        status = virsh.status(domain);
      }
    }
  }

  private MonoTime now() {
    return call.clock().now();
  }
}
