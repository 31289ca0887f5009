package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.Explanation;
import ha.api.RequestError;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Assessment;
import ha.model.plan.Answer.Cause;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code hactl explain} on a node that has no leader answers with what the node knows. */
final class LeaderlessExplainTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");
  private static final String YAML =
      """
      cluster: {name: test}
      fence-devices:
        pdu: {agent: fence_apc}
      resources:
        db: {agent: dummy, prefers: {alice: 100}}
        web: {agent: dummy, prefers: {bob: 100}}
        spare: {agent: dummy, target-role: stopped}
      nodes:
        alice: {links: [10.0.0.1], fence: [pdu]}
        bob: {links: [10.0.0.2], fence: [pdu]}
      """;

  /** A running cluster in which alice then loses contact with all other nodes. */
  private static Bus isolated(String yaml, List<NodeName> nodes) {
    Bus bus = new Bus(yaml, nodes);
    bus.decider = Scheduler::decide;
    bus.imagining = Scheduler::decide;
    bus.pass(Duration.ofSeconds(3));
    bus.silent.addAll(nodes.subList(1, nodes.size()));
    bus.pass(Duration.ofSeconds(13));
    return bus;
  }

  private static String ask(Bus bus, String name) {
    return bus.answers(bus.call(ALICE, Endpoints.EXPLAIN, "resource=" + name, ""))
        .getFirst()
        .body();
  }

  private static Answer explain(Bus bus, String name) {
    return Json.read(ask(bus, name), Explanation.class).answers().getFirst();
  }

  @Test
  void survivorOfTwoNamesTheNodeThatMustBeConfirmedOff() {
    Bus bus = isolated(YAML, List.of(ALICE, BOB));

    Answer web = explain(bus, "web");

    assertThat(web.headline())
        .isEqualTo("web is down: it ran on bob and cannot start until bob is confirmed off");
    assertThat(web.mood()).isEqualTo(Assessment.WRONG);
    assertThat(web.causes().getLast().remedies())
        .anyMatch(
            r -> r.fix().filter(fix -> fix.isHactl("quorum", "force", "--off", "bob")).isPresent());
    assertThat(explain(bus, "db").headline()).isEqualTo("db runs on alice");
    assertThat(explain(bus, "spare").headline())
        .isEqualTo("spare is not running on alice; its target-role is stopped");
    assertThat(explain(bus, "bob").headline())
        .isEqualTo("bob is unreachable and not yet confirmed to be powered off");
    ApiError unknown = Json.read(ask(bus, "wbe"), ApiError.class);
    assertThat(unknown.is(RequestError.NO_SUCH_NAME)).isTrue();
    assertThat(unknown.expected()).contains("web");
  }

  @Test
  void minorityDoesNotClaimThatTheServiceIsDown() {
    String three = YAML + "  carol: {links: [10.0.0.3], fence: [pdu]}\n";

    Answer web = explain(isolated(three, List.of(ALICE, BOB, CAROL)), "web");

    assertThat(web.headline()).endsWith("last ran on bob").doesNotContain("is down");
    assertThat(web.causes()).extracting(Cause::text).anyMatch(t -> t.contains("may have quorum"));
  }
}
