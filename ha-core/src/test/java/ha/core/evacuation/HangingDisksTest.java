package ha.core.evacuation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.core.api.HandlerScene;
import ha.model.NodeName;
import ha.policy.Scheduler;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reasons not to reboot bob when its disk hangs. */
final class HangingDisksTest extends HandlerScene {
  HangingDisksTest() {
    members = Set.of(ALICE, BOB, CAROL);
  }

  @BeforeEach
  void nothingPreventsTheFenceAtFirst() {
    assertThat(objection()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void maintenanceModePreventsTheFence(boolean wholeCluster) {
    Optional<NodeName> node = wholeCluster ? Optional.empty() : Optional.of(BOB);
    entries(new Order.MaintenanceOrder(node, Optional.empty(), true, Optional.empty(), ""))
        .forEach(this::commit);
    assertThat(objection()).contains("maintenance mode is on");
  }

  @Test
  void aNodeThatTheQuorumNeedsIsNotFenced() {
    members = Set.of(ALICE, BOB);
    assertThat(objection()).contains("the other nodes have no quorum without it");
  }

  @Test
  void disabledFencingPreventsTheFence() {
    activeConfig = read(YAML.replace("name: test", "name: test, fencing: false"));
    assertThat(objection()).contains("fencing is disabled");
  }

  private Optional<String> objection() {
    return new HangingDisks(leading(), activeConfig.orElseThrow())
        .objection(BOB, Scheduler::decide);
  }
}
