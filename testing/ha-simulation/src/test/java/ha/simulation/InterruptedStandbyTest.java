package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.simulation.cluster.Blueprint;
import ha.simulation.world.Machine;
import ha.simulation.world.Trouble;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A standby that is reversed or loses its target does not restart the VM. */
@Slow
final class InterruptedStandbyTest {
  private final ScriptedCluster cluster = ScriptedCluster.withVm();
  private final Machine source =
      cluster.world.machines().stream()
          .filter(machine -> machine.instance("vm").isUp())
          .findFirst()
          .orElseThrow();
  private final Machine target = cluster.world.machine(source.index() + 1);
  private final List<String> operations = new ArrayList<>();

  InterruptedStandbyTest() {
    cluster.world.setTrap((_, action) -> {
      operations.add(action.operation() + " " + Blueprint.service(action));
      return false;
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"promote disk", "migrate_to vm", "migrate_from vm"})
  void reversed(String step) {
    standby(source, true);
    cluster.await(step, () -> operations.contains(step));
    standby(source, false);
    standby(target, true);

    assertEndsOn(source);
  }

  @Test
  void theTargetDiesBeforeTheFirstAction() {
    standby(source, true);
    cluster.losePower(target, Duration.ZERO);

    assertEndsOn(target);
  }

  @Test
  void theProbeOfTheArrivedVmTimesOut() {
    long slowUntil = cluster.world.timeline().now().plusSeconds(60).toNanos();
    target.trouble().set(Trouble.Kind.LOOK_HANGS, "vm", slowUntil);
    restartDaemonWhen(() -> target.instance("vm").isUp(), target);
    standby(source, true);

    assertEndsOn(target);
  }

  @Test
  void theDaemonOfTheSourceDiesDuringItsCleanup() {
    restartDaemonWhen(() -> operations.contains("stop vm"), source);
    standby(source, true);

    assertEndsOn(target);
  }

  private void restartDaemonWhen(BooleanSupplier condition, Machine machine) {
    if (condition.getAsBoolean()) {
      machine.killDaemon(Duration.ofMillis(100));
    } else {
      cluster
          .world
          .timeline()
          .after(Duration.ofMillis(1), () -> restartDaemonWhen(condition, machine));
    }
  }

  private void standby(Machine machine, boolean on) {
    Order order = new Order.StandbyOrder(machine.name(), on, Optional.empty(), "");
    assertThat(cluster.ask(Endpoints.ORDER, new OrderRequest(order)).succeeded()).isTrue();
  }

  private void assertEndsOn(Machine machine) {
    cluster.pacer.advance(Duration.ofMinutes(3));
    cluster.await("the VM runs", () -> machine.instance("vm").isUp());
    assertThat(operations).doesNotContain("start vm");
    assertThat(cluster.record().operations()).isEmpty();
  }
}
