package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.simulation.world.Machine;
import ha.simulation.world.Trouble;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A standby does not stop a VM if its preview showed a live migration. */
final class OutdatedPreviewTest {
  private final ScriptedCluster cluster = ScriptedCluster.withVm();
  private final Machine source =
      cluster.world.machines().stream()
          .filter(m -> m.instance("vm").isUp())
          .findFirst()
          .orElseThrow();

  private OrderRequest previewStandby(Machine node) {
    Order order = new Order.StandbyOrder(node.name(), true, Optional.empty(), "");
    return OrderRequest.previewed(
        order, cluster.ask(Endpoints.PREVIEW, new OrderRequest(order)).read(PlanSummary.class));
  }

  @Test
  void theRequestNeedsANewPreview() {
    OrderRequest outdated = previewStandby(source);
    cluster.ask(Endpoints.ORDER, previewStandby(cluster.world.machine(source.index() + 1)));

    assertThat(cluster.ask(Endpoints.ORDER, outdated).body()).contains("would now interrupt vm");
    cluster.pacer.advance(Duration.ofSeconds(20));
    assertThat(source.instance("vm").isUp()).isTrue();

    assertThat(cluster.ask(Endpoints.ORDER, previewStandby(source)).succeeded()).isTrue();
    cluster.await("the stop", () -> !source.instance("vm").isUp());
  }

  @Test
  void theRequestIsRefusedWhileTheVmIsNotProbed() {
    source.trouble().set(Trouble.Kind.LOOK_HANGS, "vm", Long.MAX_VALUE);
    source.killDaemon(Duration.ofMillis(100));
    cluster.pacer.advance(Duration.ofSeconds(30));

    assertThat(cluster.ask(Endpoints.ORDER, previewStandby(source)).body())
        .contains("still checking whether vm runs");
  }
}
