package ha.simulation.oracle;

import ha.model.ledger.ClusterRecord;
import ha.model.plan.Plan;
import ha.simulation.cluster.Blueprint.Need;
import ha.simulation.world.Instance;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.List;

/** Rule S7: a resource starts only while the resources that it depends on are running. */
final class StartOrderRule {
  /** The time from a monitor's result to the last start that was planned without it. */
  static final Duration MAX_COMMAND_DELAY = Duration.ofSeconds(3);

  private final World world;
  private final RunVerdict verdict;
  private final LeftAlone leftAlone;

  StartOrderRule(World world, RunVerdict verdict, Holders holders) {
    this.world = world;
    this.verdict = verdict;
    this.leftAlone =
        new LeftAlone(
            world.blueprint(),
            MAX_COMMAND_DELAY,
            (base, node) -> holders.of(base).contains(world.machine(node).index()));
  }

  void decided(Plan plan, ClusterRecord newest) {
    leftAlone.decided(plan, newest, world.timeline().nowNanos());
  }

  void starts(SimulatedDaemon daemon, String service, ClusterRecord newest) {
    for (Need need : world.blueprint().rules()) {
      if (need.then().equals(service)) {
        check(need, daemon, newest);
      }
    }
  }

  private void check(Need need, SimulatedDaemon daemon, ClusterRecord newest) {
    Machine machine = daemon.machine();
    List<Machine> places = need.sameNode() ? List.of(machine) : world.machines();
    if (places.stream().anyMatch(place -> isUp(place.instance(need.first()), need))) {
      return;
    }
    long now = world.timeline().nowNanos();
    long ordered = now - MAX_COMMAND_DELAY.toNanos();
    long lost = ordered - daemon.definitions().cluster().range().most().toNanos();
    if (places.stream()
        .flatMap(place -> place.lately(need.first(), lost).stream())
        .anyMatch(instance -> isUp(instance, need) || instance.isDeadUnseen(ordered))) {
      verdict.excuse(Limit.START_UNDER_WAY);
    } else if (leftAlone.excuses(need, machine.name(), newest, now)) {
      verdict.excuse(Limit.UNMONITORED_DEPENDENCY);
    } else {
      verdict.report("S7", need.then() + " starts on " + machine + " without " + need.first());
    }
  }

  private static boolean isUp(Instance instance, Need need) {
    return need.promoted() ? instance.isUpPromoted() : instance.isUp();
  }
}
