package ha.simulation.world;

import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.FenceCheckResult;
import ha.core.identity.LevelEvidence;
import ha.core.identity.PowerLevel;
import ha.core.identity.RequestedFenceTest;
import ha.core.identity.SharedEvidence;
import ha.fencing.FenceAttempt;
import ha.fencing.FenceOutcome;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One daemon's periodic checks of the fence devices, on the schedule of the product's rounds. */
final class DeviceChecks {
  private static final Duration FIRST = Duration.ofSeconds(3);
  private static final Duration APART = Duration.ofSeconds(2);
  private static final int PROMPT_NODES = 5;

  private final SimulatedDaemon daemon;
  private final SimulatedFencing fencing;
  private final Set<List<Object>> failing = new HashSet<>();
  private long alarm;

  DeviceChecks(SimulatedDaemon daemon, SimulatedFencing fencing) {
    this.daemon = daemon;
    this.fencing = fencing;
  }

  /** The devices or the known watchdogs have changed. Later nodes wait longer than a run lasts. */
  void soon() {
    int turn = daemon.machine().index();
    if (turn < PROMPT_NODES) {
      schedule(FIRST.plus(APART.multipliedBy(turn)));
    }
  }

  /** An attempt to fence is reported like a check when the device fails or works again. */
  void attempted(NodeName node, FenceAttempt attempt) {
    boolean good = attempt.result().success();
    if (good == failing.contains(List.of(attempt.device(), node))) {
      report(attempt.device(), node, good);
    }
  }

  /** As the product's guard: a power device that has ended an online node in a test is proven. */
  void powerOffConfirmed(FenceOutcome outcome) {
    NodeName node = outcome.node();
    Definitions definitions = daemon.definitions();
    RequestedFenceTest.of(record(), definitions, node, outcome.incarnation())
        .flatMap(test -> test.level().map(level -> test.levels().get(level - 1)))
        .flatMap(ids -> PowerLevel.of(definitions, node, ids))
        .ifPresent(this::publishProof);
  }

  private void publishProof(PowerLevel level) {
    if (new SharedEvidence(record()).of(level).isEmpty()) {
      Optional<String> proof = Optional.of(Json.text(LevelEvidence.ASSUMED.tested()));
      daemon.deliver(
          new CoreEvent.AttributeOrdered(level.node(), SharedEvidence.attribute(level), proof));
      daemon.later(APART, () -> publishProof(level));
    }
  }

  private ClusterRecord record() {
    return daemon.core().controller().record();
  }

  /** Checks the devices of one node immediately. */
  void check(NodeName node) {
    World world = daemon.world();
    Set<NodeName> witnesses = world.blueprint().definitions().witnesses();
    if (!node.equals(daemon.machine().name()) && !witnesses.contains(daemon.machine().name())) {
      fencing.levels(node).stream()
          .flatMap(List::stream)
          .forEach(device -> fencing.check(device, node, good -> report(device.id(), node, good)));
    }
  }

  private void schedule(Duration delay) {
    long number = ++alarm;
    daemon.later(
        delay,
        () -> {
          if (number == alarm) {
            daemon.world().blueprint().nodes().forEach(this::check);
          }
        });
  }

  private void report(DeviceId device, NodeName node, boolean good) {
    Machine self = daemon.machine();
    if (good) {
      failing.remove(List.of(device, node));
    } else {
      failing.add(List.of(device, node));
      schedule(FenceCheckResult.AGAIN_AFTER_FAILURE);
    }
    FenceCheckResult result =
        new FenceCheckResult(self.name(), device, node, good, self.wall(), "simulated");
    CoreEvent event = new CoreEvent.AttributeSet(result.attribute(), Optional.of(result.value()));
    daemon.later(Duration.ZERO, () -> daemon.step(event));
  }
}
