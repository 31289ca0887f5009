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
import ha.agents.libvirt.DomainStatus.Unreachable;
import ha.agents.vm.GuestShutdown;
import ha.agents.vm.ResumePermit;
import ha.host.libvirt.DomainState.Phase;
import ha.host.libvirt.LibvirtDriver;
import ha.model.Durations;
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

  /** The last status, and the result of the stop if nothing is left of the domain afterward. */
  private record ShutdownEnd(DomainStatus status, AgentResult result) {}

  AgentResult gracefully(ClusterView cluster, ResumePermit permit) throws InterruptedException {
    ShutdownEnd end = shutDown(cluster, permit);
    boolean qemuRuns = qemuRuns();
    if ((qemuRuns || end.status() instanceof Active)
        && end.result().equals(GuestShutdown.PENDING)) {
      return end.result();
    }
    return AgentResult.inOrder(
        () -> destroy(end.status()), () -> qemuRuns ? end.result() : AgentResult.OK);
  }

  /** Returns when the guest has shut down or must be destroyed. */
  private ShutdownEnd shutDown(ClusterView cluster, ResumePermit permit)
      throws InterruptedException {
    MonoTime giveUp = now().plus(call.share(6, MAX_WAIT));
    Optional<MonoTime> pressed = Optional.empty();
    Pause pause = new Pause();
    while (GuestShutdown.hasTimeLeft(call, cluster)) {
      boolean qemuRuns = qemuRuns();
      DomainStatus status = (qemuRuns ? virsh(cluster) : briefVirsh()).status(domain, qemuRuns);
      boolean due = pressed.filter(at -> now().before(at.plus(BUTTON_INTERVAL))).isEmpty();
      boolean unreachable =
          qemuRuns && (status instanceof Unreachable || status instanceof OutOfTime);
      boolean slow = unreachable && !(status instanceof Unreachable down && !down.hung());
      if (status instanceof Active active && active.phase() != Phase.RUNNING) {
        Optional<AgentResult> end = wake(active, pressed.isPresent(), virsh(cluster), permit);
        if (end.isPresent()) {
          return new ShutdownEnd(status, end.get());
        }
      }
      if (status instanceof Active || slow) {
        if (due) {
          pressButton(status, cluster);
          pressed = Optional.of(now());
        }
      } else if (unreachable) {
        if (pressed.isEmpty() && !now().before(giveUp)) {
          return new ShutdownEnd(status, GuestShutdown.unclean(status.describe()));
        }
      } else if (!startPending || !now().before(giveUp)) {
        return new ShutdownEnd(status, AgentResult.OK);
      }
      pause.rest(call.remaining());
    }
    return new ShutdownEnd(briefVirsh().status(domain), GuestShutdown.expired(call, cluster));
  }

  private void pressButton(DomainStatus status, ClusterView cluster) throws InterruptedException {
    String id =
        status instanceof Active active ? active.uuid() : domain.uuid().orElse(domain.name());
    LibvirtDriver driver = virsh(cluster).driver();
    if (status instanceof Active) {
      // A migration continues in libvirtd after its client has died.
      virsh(cluster).run(driver.migration(id).abort());
    }
    virsh(cluster).run(driver.shutdown(id));
  }

  /** Resumes a paused guest. Returns the result of the stop if the guest cannot shut down. */
  private Optional<AgentResult> wake(Active active, boolean again, Virsh virsh, ResumePermit permit)
      throws InterruptedException {
    boolean ioError = active.phase() == Phase.IO_ERROR;
    if (active.phase() != Phase.PAUSED && !ioError) {
      return Optional.of(AgentResult.OK);
    }
    return switch (virsh.migrationMark(active.uuid())) {
      case RESUME, STAY_PAUSED -> Optional.of(AgentResult.OK);
      case UNKNOWN -> Optional.empty();
      case NONE -> {
        if ((ioError && again) || !permit.allows(call)) {
          yield Optional.of(
              GuestShutdown.unclean(active.sentence() + ", and it cannot be resumed safely"));
        }
        virsh.run(
            active.state().isAsleep()
                ? virsh.driver().wakeUp(active.uuid())
                : virsh.driver().resume(active.uuid()));
        yield Optional.empty();
      }
    };
  }

  private boolean qemuRuns() {
    return !processes.of(domain).known().equals(Optional.of(List.of()));
  }

  /** A slow libvirtd may use the guest's time, but not the time that is reserved for force. */
  private Virsh virsh(ClusterView cluster) {
    return Virsh.local(call)
        .within(Durations.max(Duration.ofSeconds(1), GuestShutdown.timeLeft(call, cluster)));
  }

  /** For commands that a signal or a process scan can replace. */
  private Virsh briefVirsh() {
    return Virsh.local(call).within(call.share(8, Virsh.LOCAL_RESPONSE_TIMEOUT));
  }

  AgentResult destroy() throws InterruptedException {
    return destroy(briefVirsh().status(domain));
  }

  /** Succeeds when no QEMU or swtpm process is left and libvirt cannot start one. */
  AgentResult destroy(DomainStatus initial) throws InterruptedException {
    Virsh virsh = briefVirsh();
    DomainStatus status = initial;
    MonoTime killAt = now().plus(call.share(16, MAX_WAIT.dividedBy(4)));
    Pause pause = new Pause();
    while (true) {
      if (status instanceof OutOfTime(AgentResult result)) {
        return result;
      }
      if (status instanceof Active active) {
        virsh.run(virsh.driver().destroy(active.uuid()));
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
        return domain.uuid().isPresent()
            ? new Swtpm(call, domain.uuid().get()).stop()
            : AgentResult.OK;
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
