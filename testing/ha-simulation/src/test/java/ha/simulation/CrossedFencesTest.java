package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.json.Json;
import ha.model.plan.PlannedAction.FenceMode;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.Hardware;
import ha.simulation.world.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An administrator fences a node that is fencing its peer, and the BMCs take 10 s (S8). */
final class CrossedFencesTest {
  private static final String PAIR =
      """
      cluster: {name: simulated, heartbeat: 200ms, detection: 2s}
      nodes:
        alice: {links: [10.0.0.1], fence: [alice-bmc]}
        bob: {links: [10.0.0.2], fence: [bob-bmc]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bmc}
      resources:
        web: {agent: dummy}
      """;

  private static OrderRequest fence(Machine target) {
    return new OrderRequest(new Order.FenceOrder(target.name(), FenceMode.REBOOT, "a test"));
  }

  private final ScriptedCluster cluster =
      new ScriptedCluster(
          1,
          2,
          _ ->
              Blueprint.of(
                  PAIR, List.of(), new Hardware(Duration.ofSeconds(10), Optional.empty(), false)));
  private final Machine leader = cluster.leader().machine();
  private final Machine follower =
      cluster.world.machines().stream().filter(m -> !m.equals(leader)).findFirst().orElseThrow();

  @Test
  void aNodeThatAwaitsItsOwnPowerOffDoesNotTakeItsPeerWithIt() {
    cluster.ask(Endpoints.ORDER, fence(follower));
    cluster.pacer.advance(Duration.ofSeconds(1));
    leader.daemon().orElseThrow().pause(Duration.ofSeconds(6));

    assertThatTheLeaderSurvivesARequest();
  }

  @Test
  void aRequestDuringASplitDoesNotSkipTheTurns() {
    cluster.world.network().cut(leader, follower);
    cluster.world.network().cut(follower, leader);

    assertThatTheLeaderSurvivesARequest();
  }

  private void assertThatTheLeaderSurvivesARequest() {
    long leaderBoot = leader.powerNumber();
    long followerBoot = follower.powerNumber();
    cluster.pacer.advance(Duration.ofSeconds(4));
    List<ApiReply> replies = new ArrayList<>();
    follower
        .daemon()
        .orElseThrow()
        .call(ApiCall.to(Endpoints.ORDER, Json.text(fence(leader)), "root"), replies::add);
    cluster.pacer.advance(Duration.ofMinutes(1));

    assertThat(leader.powerNumber()).isEqualTo(leaderBoot);
    assertThat(follower.powerNumber()).isNotEqualTo(followerBoot);
    assertThat(replies).singleElement().asString().contains("already fencing " + leader.name());
    cluster.world.network().heal();
    cluster.awaitHealth();
  }
}
