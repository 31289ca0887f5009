package ha.simulation.world;

import ha.core.controller.event.CoreEvent;
import ha.model.json.Json;
import ha.model.plan.PlannedAction;
import ha.model.vm.MigrationProgress;
import ha.simulation.cluster.Blueprint;
import ha.simulation.time.Dice;
import java.time.Duration;
import java.util.Optional;

/**
 * A live migration whose two Primaries have lost their connection. No memory is copied meanwhile.
 */
final class StalledTransfer {
  static final Duration POLL = Duration.ofMillis(500);

  /** The longest abort, in which libvirt waits for its keepalive on a dead connection. */
  private static final Duration KEEPALIVE = Duration.ofSeconds(30);

  private final World world;
  private final Machine source;
  private final PlannedAction.Operation action;
  private final Dice dice;
  private Optional<String> id = Optional.empty();
  private Optional<Duration> failure = Optional.empty();

  StalledTransfer(World world, Machine source, PlannedAction.Operation action, Dice dice) {
    this.world = world;
    this.source = source;
    this.action = action;
    this.dice = dice;
  }

  boolean isStalled() {
    return failure.isPresent() || hasDisconnectedPrimaries();
  }

  private boolean hasDisconnectedPrimaries() {
    return world.volumes().stream()
        .filter(volume -> volume.user().equals(Blueprint.service(action)))
        .anyMatch(volume -> volume.link().hasDisconnectedPrimaries());
  }

  /** Call this every {@link #POLL} while the transfer is stalled. */
  boolean hasFailed() {
    Duration now = world.timeline().now();
    if (failure.isEmpty() && isAbortedByAgent()) {
      failure = Optional.of(now.plus(dice.millis(200, KEEPALIVE.toMillis())));
    }
    boolean flushing =
        source
                .trouble()
                .has(Trouble.Kind.SWITCHOVER_HANGS, Blueprint.service(action), now.toNanos())
            && hasDisconnectedPrimaries();
    return !flushing && failure.filter(at -> at.compareTo(now) <= 0).isPresent();
  }

  private boolean isAbortedByAgent() {
    SimulatedDaemon daemon = source.daemon().orElse(null);
    if (daemon == null) {
      return false;
    }
    if (id.isEmpty()) {
      id = Optional.of("migration-" + world.nextNumber());
      report(
          id.map(
              one -> Json.text(new MigrationProgress(one, 0, Optional.empty(), Optional.empty()))));
    }
    return Optional.ofNullable(daemon.core().controller().record().attributes().get(source.name()))
        .map(all -> all.get(MigrationProgress.cutOffAttribute(action.resource())))
        .equals(id);
  }

  /** The agent withdraws its report. After an abort, it cannot reach the target's copy. */
  void end(long targetPower) {
    id.ifPresent(_ -> report(Optional.empty()));
    action
        .migrationTarget()
        .map(world::machine)
        .filter(target ->
            failure.isPresent() && target.isPowered() && target.powerNumber() == targetPower)
        .ifPresent(target -> target.instance(action.resource()).leaveIncompleteCopy());
  }

  /** A real agent also reports before a stall, but nothing depends on those reports. */
  private void report(Optional<String> progress) {
    var event =
        new CoreEvent.AttributeSet(MigrationProgress.attribute(action.resource()), progress);
    source.daemon().ifPresent(daemon -> daemon.later(Duration.ZERO, () -> daemon.step(event)));
  }
}
