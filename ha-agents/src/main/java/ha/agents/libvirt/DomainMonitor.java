package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.Seen;
import ha.agents.ToolRun;
import ha.agents.command.ProcessView;
import ha.agents.libvirt.DomainStatus.Active;
import ha.agents.libvirt.DomainStatus.Inactive;
import ha.agents.libvirt.DomainStatus.OutOfTime;
import ha.agents.libvirt.DomainStatus.Unreachable;
import ha.agents.vm.ResumePermit;
import ha.host.KernelLog;
import ha.host.libvirt.DomainState;
import ha.host.libvirt.DomainState.Phase;
import ha.host.libvirt.LibvirtMigration.MigrationMark;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Derives a monitor result from libvirt's answer and from the QEMU processes.
 *
 * @param expected the domain was started on this node, or has been seen running here
 * @param startPending as in {@link DomainStop}
 */
record DomainMonitor(
    AgentCall call,
    ManagedDomain domain,
    QemuProcesses processes,
    HungGuests hangs,
    ResumePermit permit,
    boolean expected,
    boolean startPending) {
  static final String SLOW = "QEMU is running, but libvirt does not respond in time";

  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration MAX_STATE_CHANGE = Duration.ofSeconds(8);

  /** The recovery of the VM waits for this query. */
  private static final Duration KERNEL_LOG_TIMEOUT = Duration.ofSeconds(1);

  AgentResult run(DomainWatches watches) throws InterruptedException {
    List<ProcessView> before = processes.lastSeen(domain);
    AgentResult result = check(watches);
    return result instanceof NotRunning && expected && wasKilledForMemory(before)
        ? new NotRunning("the host's out-of-memory (OOM) killer has ended QEMU")
        : result;
  }

  private boolean wasKilledForMemory(List<ProcessView> qemu) throws InterruptedException {
    return !qemu.isEmpty()
        && call.remaining().compareTo(KERNEL_LOG_TIMEOUT.multipliedBy(2)) > 0
        && new ToolRun(call)
            .query(KERNEL_LOG_TIMEOUT, KernelLog.oomKills())
            .filter(killed -> qemu.stream().map(ProcessView::pid).anyMatch(killed::contains))
            .isPresent();
  }

  private AgentResult check(DomainWatches watches) throws InterruptedException {
    Virsh virsh = Virsh.local(call);
    // The view knows only the domain's name, so QEMU must confirm the UUID.
    if (domain.uuid().isPresent()
        && watches.isStillRunning(virsh, domain.name())
        && processes.ofRunning(domain, call.clock().now())
            instanceof Seen.Known(List<ProcessView> own)
        && !own.isEmpty()) {
      return result(new Active(domain.uuid().get(), DomainState.RUNNING), own);
    }
    MonoTime end = call.clock().now().plus(MAX_STATE_CHANGE);
    while (true) {
      MonoTime asked = call.clock().now();
      DomainStatus status = virsh.status(domain, processes.probablyRuns(domain));
      Seen<List<ProcessView>> seen =
          status.is(Phase.RUNNING) && !call.interval().isZero()
              ? processes.ofRunning(domain, call.clock().now())
              : processes.of(domain);
      if (!(seen instanceof Seen.Known(List<ProcessView> qemu))) {
        return seen.problem();
      }
      MigrationMark mark =
          status instanceof Active active && (status.is(Phase.PAUSED) || status.is(Phase.CHANGING))
              ? virsh.migrationMark(active.uuid())
              : MigrationMark.NONE;
      if (mark == MigrationMark.UNKNOWN) {
        return expected ? new Ok(true, SLOW) : new AgentResult.Unknown(SLOW);
      }
      boolean inMigration = mark != MigrationMark.NONE;
      if (inMigration && !expected && !call.interval().isZero()) {
        return new NotRunning("the domain is migrating to this node");
      }
      boolean changing =
          inMigration
              || status.is(Phase.CHANGING)
              || (status instanceof Inactive && !qemu.isEmpty());
      // One slow answer does not show that the state is stuck.
      if (!changing || !asked.before(end) || !call.pause(POLL)) {
        return inMigration
            ? AgentResult.failed("an incomplete migration has left the domain paused")
            : result(status, qemu);
      }
    }
  }

  private AgentResult result(DomainStatus status, List<ProcessView> qemu)
      throws InterruptedException {
    if (status.is(Phase.RUNNING)) {
      permit.grant(call);
    } else {
      hangs.clear(call);
    }
    return switch (status) {
      case OutOfTime(AgentResult result) -> result;
      case Active active -> active(active, qemu);
      case Inactive _ when !qemu.isEmpty() ->
          AgentResult.failed("the domain runs without libvirt, as process " + qemu.getFirst());
      case Inactive(Optional<String> clash) when clash.isPresent() && call.interval().isZero() ->
          new Failed(AgentResult.Kind.NOT_INSTALLED, nameClash(clash.get()));
      case Inactive _ -> AgentResult.NOT_RUNNING;
      case Unreachable silent when !qemu.isEmpty() ->
          new Ok(true, silent.hung() ? SLOW : "QEMU is running, but " + status.describe());
      case Unreachable silent when silent.hung() && startPending ->
          new AgentResult.Unknown(status.describe());
      case Unreachable _ -> new NotRunning("the domain has no QEMU process");
    };
  }

  private AgentResult active(Active active, List<ProcessView> qemu) throws InterruptedException {
    return switch (active.phase()) {
      case RUNNING ->
          qemu.size() > 1
              ? new Ok(true, "several QEMU processes have the UUID of this domain: " + qemu)
              : hangs.checkRunning(call, active.uuid(), qemu);
      case WATCHDOG -> hangs.checkWatchdog(call, qemu);
      case PAUSED -> new Ok(true, active.sentence());
      case IO_ERROR ->
          new Ok(
              true,
              "the domain is paused because of a disk I/O error; fix the storage or free up space,"
                  + " and then run virsh resume "
                  + active.uuid());
      case CHANGING ->
          expected && active.state().isMigrating()
              ? new Ok(true, active.sentence())
              : AgentResult.failed(active.sentence() + ", and its state is not changing");
      case CRASHED -> AgentResult.failed(active.sentence());
    };
  }

  static String nameClash(String otherUuid) {
    return "name clash: the domain with the UUID "
        + otherUuid
        + " has the name of the managed domain; rename or undefine it";
  }
}
