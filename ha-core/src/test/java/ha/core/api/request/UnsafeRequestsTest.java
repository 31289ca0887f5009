package ha.core.api.request;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.api.RequestError;
import ha.core.api.HandlerScene;
import ha.core.call.ApiEffect;
import ha.model.plan.PlannedAction.FenceMode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests that would fence a witness, or take over from a node that may be running. */
final class UnsafeRequestsTest extends HandlerScene {
  @Test
  void aWitnessIsNotFenced() {
    activeConfig = read(YAML.replace("[127.0.0.3], fence: [pdu]", "[127.0.0.3], kind: witness"));
    var effects = order(new Order.FenceOrder(CAROL, FenceMode.OFF, "it hangs"), leading());
    assertThat(effects).noneMatch(ApiEffect.Commit.class::isInstance);
    assertThat(error(effects).message()).contains("is never fenced");
  }

  @Test
  void quorumIsForcedOnlyIfTheMissingNodeIsConfirmedOff() {
    activeConfig = read(YAML.replaceFirst(" +carol: .*\n", ""));
    var effects = order(new Order.LeadAloneOrder(List.of(), "fire"), alone());
    assertThat(effects).noneMatch(ApiEffect.ForceQuorum.class::isInstance);
    assertThat(error(effects).is(RequestError.OFF_NODES_REQUIRED)).isTrue();
    assertThat(order(new Order.LeadAloneOrder(List.of(BOB), "fire"), alone()))
        .anyMatch(ApiEffect.ForceQuorum.class::isInstance);
  }
}
