package ha.simulation.world;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ha.core.NodeCore;
import ha.core.WatchdogPromise;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.NodeActivity;
import ha.core.controller.state.WatchdogReport;
import ha.daemon.selffence.NodeWatchdog;
import ha.daemon.selffence.WatchdogFacts;
import ha.membership.agreement.AgreementEvent;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.definition.Definitions;
import ha.model.ledger.FenceDiskAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Connects the product's {@link NodeWatchdog} to a simulated timer and to the fence disk. */
final class SelfFencing {
  private static final Duration POLL = Duration.ofSeconds(1);

  static {
    // The trace has the same messages, with the node's name and the virtual time.
    if (LoggerFactory.getLogger("had") instanceof Logger log) {
      log.setLevel(Level.OFF);
    }
  }

  private final SimulatedDaemon daemon;
  private final Machine machine;
  private final SharedDisk disk;
  private final NodeWatchdog watchdog;
  private final Incarnation first;
  private boolean watchesDisk;
  private boolean registered;
  private Optional<String> reportedAccess = Optional.empty();
  private Optional<MonoTime> diskRead = Optional.empty();
  private Optional<String> message = Optional.empty();
  private Optional<Duration> reported = Optional.empty();

  SelfFencing(SimulatedDaemon daemon, WatchdogTimer timer) {
    this.daemon = daemon;
    this.machine = daemon.machine();
    this.disk = daemon.world().sharedDisk();
    this.first = daemon.life();
    this.watchdog =
        new NodeWatchdog(
            Path.of("watchdog"),
            () -> {
              timer.feed();
              return timer;
            },
            timer.timeout(),
            timer.reopen(),
            (kind, text) -> machine.note(kind + " " + text));
  }

  void use(Definitions definitions) {
    WatchdogPromise promise = WatchdogPromise.of(definitions, machine.name());
    watchdog.relyOn(promise);
    if (promise == WatchdogPromise.DISK && !watchesDisk) {
      watchesDisk = true;
      pollDisk();
    }
  }

  private void pollDisk() {
    if (disk.isReachable(machine)) {
      diskRead = Optional.of(machine.mono());
      if (disk.hasMessageFor(machine.name(), first)) {
        message = Optional.of("a reset message is on the disk");
        daemon.deliver(new CoreEvent.ForAgreement(new AgreementEvent.ResetMessageRead()));
      }
      if (watchdog.isRunning()) {
        registered = true;
        disk.promise(
            machine.name(), new SharedDisk.Promise(first, daemon.life(), watchdog.timeout()));
      }
    }
    daemon.later(POLL, this::pollDisk);
  }

  /** Does what the daemon's loop does after each tick. */
  void tick() {
    NodeCore core = daemon.core();
    MonoTime now = machine.mono();
    boolean readable =
        !watchesDisk
            || diskRead.filter(at -> now.before(at.plus(SharedDisk.LOSS_TIMEOUT))).isPresent();
    watchdog.tick(
        now,
        new WatchdogFacts(
            core.mayKeepResources(now), holding(core), readable, core.fenceOrdered(), message));
    Optional<String> access =
        Optional.of(FenceDiskAccess.of(readable && registered).name()).filter(_ -> watchesDisk);
    if (!access.equals(reportedAccess)) {
      reportedAccess = access;
      daemon.deliver(new CoreEvent.AttributeSet(FenceDiskAccess.ATTRIBUTE, access));
    }
    Optional<Duration> within = watchdog.resetWithin();
    if (!within.equals(reported)) {
      reported = within;
      daemon.deliver(
          new CoreEvent.AttributeSet(WatchdogReport.ATTRIBUTE, within.map(WatchdogReport::write)));
    }
  }

  private NodeActivity holding(NodeCore core) {
    NodeActivity holding = core.activity();
    boolean ignored = daemon.world().has(Weakness.WATCHDOG_IGNORES_ARRIVALS);
    return ignored && holding == NodeActivity.UNVERIFIED ? NodeActivity.UNKNOWN : holding;
  }

  /** The daemon exits cleanly. */
  void leave(boolean recorded) {
    if (recorded && disk.isReachable(machine)) {
      disk.withdrawPromise(machine.name());
    }
    watchdog.leave(recorded);
  }
}
