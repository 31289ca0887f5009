package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.StartForecast;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.core.api.status.ServiceProblems;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.plan.ForecastingDecider;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.plan.PlacementProblems;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How the cluster reports the rules of docs/guides/operations/power-failure.md. */
final class UpsRulesTest {
  private static final List<NodeName> NODES = List.of(new NodeName("alice"), new NodeName("bob"));
  private static final String CLUSTER =
      """
      cluster: {name: test, default-stickiness: 1000}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu]}
        bob: {links: [127.0.0.2], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      resources:
        build: {agent: dummy}
      """;
  private static final String RULES =
      """
        ups: {agent: ups, with: {ups: rack}, clone: true}
      constraints:
        - {location: build, rule: {attribute: ups-action, is: stop}, score: never}
        - {location: build, rule: {attribute: ups-action, is-not: run}, score: -500}
      """;

  private static Bus running(String yaml) {
    Bus bus = new Bus(yaml, NODES);
    bus.decider = Scheduler::decide;
    bus.imagining = new ForecastingDecider(Scheduler::decide, StartForecast.usual()::attributes);
    bus.pass(Duration.ofSeconds(5));
    return bus;
  }

  private static <A> A ask(Bus bus, Endpoint<?, A> endpoint, String body) {
    return Json.read(
        bus.answers(bus.call(bus.leader(), endpoint, "", body)).getFirst().body(),
        endpoint.answer());
  }

  private static ClusterStatus statusWith(Bus bus, Optional<String> action) {
    NODES.forEach(node -> bus.step(node, new CoreEvent.AttributeSet("ups-action", action)));
    bus.pass(Duration.ofSeconds(5));
    return ask(bus, Endpoints.STATUS, "");
  }

  @Test
  void addingTheRulesIsNoFailoverRisk() {
    ApplyRequest request =
        new ApplyRequest("cluster.yaml", CLUSTER + RULES, true, Optional.empty(), "");
    ApplyAnswer answer = ask(running(CLUSTER), Endpoints.APPLY, Json.text(request));
    assertThat(answer.valid()).isTrue();
    assertThat(answer.plan().warnings()).isEmpty();
  }

  @Test
  void aStoppedVmNeedsAnAdministratorOnlyIfTheAgentReportsNothing() {
    Bus bus = running(CLUSTER + RULES);
    statusWith(bus, Optional.of("run"));
    for (String action : List.of("stop", "hold")) {
      ClusterStatus status = statusWith(bus, Optional.of(action));
      assertThat(status.down()).isEmpty();
      assertThat(status.problems())
          .filteredOn(problem -> problem.resource().isPresent())
          .singleElement()
          .matches(problem ->
              problem.is(ServiceProblems.WaitingForPower.class) && !problem.requiresAction());
    }
    assertThat(statusWith(bus, Optional.empty()).down())
        .singleElement()
        .matches(ClusterStatus.DownService::needsAction);
  }

  @Test
  void theVolumeOfAStoppedVmNeedsNoAdministrator() {
    String withVolume =
        """
        {agent: dummy, depends-on: disk, live-migration: true}
          disk:
            agent: drbd
            with: {resource: disk}
            promotable: {clone-max: 2, notify: true, promote-for-migration: true}
        """;
    Bus bus = running(CLUSTER.replace("{agent: dummy}", withVolume) + RULES);
    NODES.forEach(
        node -> bus.step(node, new CoreEvent.AttributeSet("promotion-disk", Optional.of("10000"))));
    assertThat(
            statusWith(bus, Optional.of("run"))
                .resource(new ResourceId("build"))
                .orElseThrow()
                .activeNode())
        .isPresent();
    for (String action : List.of("stop", "hold")) {
      ClusterStatus status = statusWith(bus, Optional.of(action));
      assertThat(status.down()).isEmpty();
      assertThat(status.problems())
          .filteredOn(problem -> problem.resource().isPresent())
          .singleElement()
          .matches(problem -> problem.is(ServiceProblems.WaitingForPower.class));
    }
  }

  @Test
  void anotherBanIsNotHidden() {
    String ban = "  - {location: build, rule: {attribute: site, is-not: east}, score: never}\n";
    Bus bus = running(CLUSTER + RULES + ban);
    assertThat(statusWith(bus, Optional.of("stop")).problems())
        .anyMatch(problem -> problem.is(PlacementProblems.NoEligibleNode.class));
  }
}
