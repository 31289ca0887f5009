package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.ResourceStatus;
import ha.api.WhatIfAnswer;
import ha.api.WhatIfRequest;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.FenceCheckResult;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the predictions for node failures, with complete cores and the real policy engine. */
final class WhatIfTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final String RESOURCES =
      """
      fence-devices:
        pdu: {agent: fence_dummy}
      resources:
        web: {agent: dummy, prefers: {bob: 100, alice: 50}}
        db: {agent: dummy, prefers: {alice: 100}}
        cache: {agent: dummy, clone: true}
        spare: {agent: dummy, target-role: stopped}
      """;

  private static Bus running(String... names) {
    StringBuilder yaml = new StringBuilder("cluster: {name: test}\nnodes:\n");
    for (int i = 0; i < names.length; i++) {
      yaml.append("  %s: {links: [127.0.0.%d], fence: [pdu]}\n".formatted(names[i], i + 1));
    }
    Bus bus = new Bus(yaml + RESOURCES, Stream.of(names).map(NodeName::new).toList());
    bus.decider = Scheduler::decide;
    bus.imagining = Scheduler::decide;
    bus.pass(Duration.ofSeconds(5));
    return bus;
  }

  private static ApiReply ask(Bus bus, String... lost) {
    String body = Json.text(new WhatIfRequest(Stream.of(lost).map(NodeName::new).toList()));
    return bus.answers(bus.call(bus.follower(), Endpoints.WHAT_IF, "", body)).getFirst();
  }

  private static WhatIfAnswer without(Bus bus, String... lost) {
    ApiReply reply = ask(bus, lost);
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return Json.read(reply.body(), WhatIfAnswer.class);
  }

  private static List<String> fates(WhatIfAnswer answer) {
    return answer.resources().stream()
        .map(r -> r.name() + " " + r.outcome() + " " + r.from() + r.to())
        .toList();
  }

  private static void deviceFails(Bus bus, NodeName by, String target) {
    FenceCheckResult proof =
        new FenceCheckResult(
            by, new DeviceId("pdu"), new NodeName(target), false, Instant.EPOCH, "no answer");
    bus.step(by, new CoreEvent.AttributeSet(proof.attribute(), Optional.of(proof.value())));
    bus.pass(Duration.ofSeconds(2));
  }

  @Test
  void majorityTakesOver() {
    Bus bus = running("alice", "bob", "carol");
    WhatIfAnswer answer = without(bus, "bob");

    assertThat(answer.quorum()).isTrue();
    assertThat(fates(answer))
        .containsExactlyInAnyOrder(
            "web MOVES [bob][alice]",
            "db STAYS [alice][alice]",
            "cache FEWER [alice, bob, carol][alice, carol]",
            "spare STAYS [][]");
    assertThat(answer.summary())
        .isEqualTo("If bob fails: bob is fenced; web moves; cache has fewer instances.");
    assertThat(bus.fenced).as("it is only imagined").isEmpty();
  }

  @Test
  void minorityStopsWhatItHas() {
    WhatIfAnswer answer = without(running("alice", "bob", "carol"), "bob", "carol");

    assertThat(answer.quorum()).isFalse();
    assertThat(answer.fenced()).isEmpty();
    assertThat(fates(answer)).contains("web DOWN [bob][]", "db DOWN [alice][]");
    assertThat(answer.summary()).contains("only 1 of 3 votes are left");
  }

  @Test
  void oneOfTwoGoesOnOnlyIfItCanFenceTheOther() {
    Bus bus = running("alice", "bob");
    assertThat(without(bus, "bob").fenced()).containsExactly(new NodeName("bob"));
    assertThat(fates(without(bus, "bob"))).contains("web MOVES [bob][alice]");

    deviceFails(bus, ALICE, "bob");

    WhatIfAnswer answer = without(bus, "bob");
    assertThat(answer.quorum()).isFalse();
    assertThat(fates(answer)).contains("web DOWN [bob][]", "db STAYS [alice][alice]");
    assertThat(answer.summary()).contains("bob cannot be fenced: pdu: no answer");
    assertThat(without(bus, "alice").quorum()).isTrue();
  }

  @Test
  void nothingIsTakenOverFromANodeThatNobodyCanFence() {
    Bus bus = running("alice", "bob", "carol");
    deviceFails(bus, ALICE, "bob");
    assertThat(fates(without(bus, "bob"))).as("carol can").contains("web MOVES [bob][alice]");

    deviceFails(bus, new NodeName("carol"), "bob");

    WhatIfAnswer answer = without(bus, "bob");
    assertThat(answer.quorum()).isTrue();
    assertThat(answer.fenced()).isEmpty();
    assertThat(fates(answer)).contains("web DOWN [bob][]", "db STAYS [alice][alice]");
  }

  @Test
  void predictionForQuorumLossMatchesTheOutcome() {
    for (String[] names :
        List.of(new String[] {"alice", "bob"}, new String[] {"alice", "bob", "carol"})) {
      Bus bus = running(names);
      deviceFails(bus, ALICE, "bob");
      String[] lost = Arrays.copyOfRange(names, 1, names.length);
      List<String> foretold =
          without(bus, lost).resources().stream()
              .filter(r -> r.to().contains(ALICE))
              .map(r -> r.name().value())
              .toList();

      Stream.of(lost).map(NodeName::new).forEach(bus.silent::add);
      bus.pass(Duration.ofSeconds(20));

      String status = bus.answers(bus.call(ALICE, Endpoints.STATUS, "", "")).getFirst().body();
      assertThat(Json.read(status, ClusterStatus.class).allResources())
          .flatMap(ResourceStatus::instances)
          .filteredOn(
              i -> i.state() == ResourceStatus.State.STARTED && i.node().equals(Optional.of(ALICE)))
          .map(i -> i.id().base())
          .containsExactlyInAnyOrderElementsOf(foretold);
    }
  }

  @Test
  void namesAreChecked() {
    Bus bus = running("alice", "bob");
    assertThat(ask(bus, "zoe").body()).contains("NOT_FOUND", "no node 'zoe'");
    assertThat(ask(bus).body()).contains("USAGE", "the field 'lost' is empty");
  }
}
