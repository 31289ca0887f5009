package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The configuration contains a node that has not joined yet. */
class AddedNodeTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final String ONE =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [10.0.0.1], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_apc}
      resources:
        web: {agent: dummy}
      """;
  private static final String TWO =
      ONE.replace(
          "fence-devices:", "  bob: {links: [10.0.0.2], fence: [pdu], votes: 0}\nfence-devices:");

  private static Bus cluster(String yaml) {
    Bus bus = new Bus(yaml, List.of(ALICE));
    bus.decider = Scheduler::decide;
    bus.pass(Duration.ofSeconds(2));
    return bus;
  }

  private static ApplyAnswer apply(Bus bus, boolean dry) {
    ApplyRequest request = new ApplyRequest("next.yaml", TWO, dry, Optional.empty(), "");
    long call = bus.call(ALICE, Endpoints.APPLY, "", Json.text(request));
    return Json.read(bus.answers(call).getFirst().body(), ApplyAnswer.class);
  }

  @Test
  void nodeAddedToARunningClusterIsNotFenced() {
    Bus bus = cluster(ONE);

    assertThat(apply(bus, true).plan().risks()).isEmpty();
    assertThat(apply(bus, false).revision()).contains(2L);
    bus.pass(Duration.ofMinutes(2));

    assertThat(bus.fenced).isEmpty();
  }

  /** At the first start, the log does not show whether a missing node runs resources. */
  @Test
  void nodeMissingAtTheFirstStartIsFenced() {
    Bus bus = cluster(TWO);
    bus.pass(Duration.ofMinutes(2));

    assertThat(bus.fenced).isNotEmpty();
  }
}
