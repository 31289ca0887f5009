package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.policy.Scheduler;
import ha.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The heartbeat thread must handle each event within one heartbeat, regardless of the size of the
 * configuration. Three nodes start thousands of resources.
 */
@Slow
final class ManyResourcesTest {
  private static final List<NodeName> NODES =
      List.of(new NodeName("alice"), new NodeName("bob"), new NodeName("carol"));

  /** An event that occurs more often than this occurs for each resource. */
  private static final int MANY = 5000;

  private static final String CLUSTER =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu]}
        bob: {links: [127.0.0.2], fence: [pdu]}
        carol: {links: [127.0.0.3], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      resources:
      """;

  private static Meter started(int resources) {
    String yaml =
        IntStream.range(0, resources)
            .mapToObj("  d%05d: {agent: dummy}\n"::formatted)
            .collect(Collectors.joining("", CLUSTER, ""));
    Bus bus = new Bus(yaml, NODES);
    bus.decider = Scheduler::decide;
    bus.pass(Duration.ofSeconds(4));
    assertThat(bus.core(bus.leader()).controller().isSettled()).isTrue();
    assertThat(bus.core(bus.leader()).controller().record().term().number()).isEqualTo(1);
    return bus.meter;
  }

  @Test
  void costOfAnEventDoesNotGrowWithTheConfiguration() {
    started(100); // Warm up.
    Meter thousand = started(1000);
    Meter fiveThousand = started(5000);

    thousand.assertEachStepIsSmall();
    fiveThousand.assertEachStepIsSmall();
    fiveThousand.bytes.forEach((event, steps) -> {
      if (steps.getCount() > MANY) {
        assertThat(steps.getAverage())
            .as("%s, beside a fifth of the resources", event)
            .isLessThan(2 * Objects.requireNonNull(thousand.bytes.get(event)).getAverage());
      }
    });
  }
}
