package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.model.plan.PlannedAction;
import ha.simulation.world.GuestObserver;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A previewed standby does not stop a VM that starts while the request is being processed. */
final class StandbyRaceTest {
  /** The first run measures the time of the start. The other runs repeat it with a standby. */
  @Test
  void aStandbyShortlyBeforeTheStartStopsNoVm() {
    ObservedFailover first = new ObservedFailover();
    first.cluster.await("the start", () -> first.operations.containsKey("start"));
    Duration start = Objects.requireNonNull(first.operations.get("start"));
    for (int millis : List.of(1, 3, 5, 8)) {
      ObservedFailover failover = new ObservedFailover();
      ScriptedCluster cluster = failover.cluster;
      cluster.pacer.advance(start.minusMillis(millis).minus(cluster.world.timeline().now()));
      Order standby =
          new Order.StandbyOrder(cluster.leader().machine().name(), true, Optional.empty(), "");
      cluster.ask(Endpoints.ORDER, new OrderRequest(standby, Optional.of(List.of())));
      cluster.pacer.advance(Duration.ofSeconds(10));

      assertThat(failover.operations).as("standby %d ms earlier", millis).doesNotContainKey("stop");
      assertThat(cluster.verdict.violation()).isEmpty();
    }
  }

  /** Breaks the VM's host, and records when each later operation of the VM begins. */
  private static final class ObservedFailover implements GuestObserver {
    final ScriptedCluster cluster = ScriptedCluster.withVm();
    final Map<String, Duration> operations = new TreeMap<>();

    ObservedFailover() {
      cluster.world.observeGuests(this);
      cluster.world.machines().stream()
          .filter(m -> m.instance("vm").isUp())
          .forEach(Machine::breakDown);
    }

    @Override
    public void begins(SimulatedDaemon daemon, PlannedAction.Operation action) {
      if (action.resource().base().equals("vm")) {
        operations.putIfAbsent(action.operation(), cluster.world.timeline().now());
      }
    }
  }
}
