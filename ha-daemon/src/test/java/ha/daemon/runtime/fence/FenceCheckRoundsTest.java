package ha.daemon.runtime.fence;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.CoreEvent;
import ha.daemon.runtime.config.ConfigLoader;
import ha.fencing.FenceAttempt;
import ha.fencing.NodeDeviceChecks;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceResult;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the schedule for checking the other nodes' fence devices. */
class FenceCheckRoundsTest {
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu]}
        bob: {links: [127.0.0.2], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      """;

  /** A timer that fires only when the test triggers it. */
  private static final class Clock implements BiConsumer<Duration, Runnable> {
    private final List<Wake> waiting = new ArrayList<>();

    private record Wake(Duration delay, Runnable task) {}

    @Override
    public void accept(Duration delay, Runnable task) {
      waiting.clear();
      waiting.add(new Wake(delay, task));
    }

    void wakeFirst() {
      waiting.removeFirst().task().run();
    }

    List<Duration> delays() {
      return waiting.stream().map(Wake::delay).toList();
    }
  }

  private final Clock clock = new Clock();
  private final List<NodeName> asked = new ArrayList<>();
  private final List<CoreEvent> told = new ArrayList<>();
  private Runnable meanwhile = () -> {};
  private final FenceCheckRounds rounds =
      new FenceCheckRounds(
          new NodeName("alice"), clock, this::check, () -> Instant.EPOCH, told::add);

  private Optional<NodeDeviceChecks> check(NodeName node) {
    asked.add(node);
    meanwhile.run();
    return Optional.empty();
  }

  private static FenceAttempt attempt(Cause cause) {
    FenceResult result = FenceResult.failed(cause, "10.0.9.2 does not answer");
    return new FenceAttempt(
        1, new DeviceId("pdu"), FenceAttempt.Step.OFF, Instant.EPOCH, Duration.ZERO, result);
  }

  @Test
  void reportsAFailedFenceAttemptImmediatelyAndOnce() {
    NodeName bob = new NodeName("bob");
    rounds.attempted(bob, attempt(Cause.OFF_CONFIRMED));
    assertThat(told).isEmpty();

    rounds.attempted(bob, attempt(Cause.UNREACHABLE));
    rounds.attempted(bob, attempt(Cause.UNREACHABLE));
    assertThat(told)
        .singleElement()
        .asString()
        .contains("#fence-check/pdu/bob", "failed", "UNREACHABLE (10.0.9.2 does not answer)");

    rounds.attempted(bob, attempt(Cause.OFF_CONFIRMED));
    assertThat(told).hasSize(2).last().asString().contains("ok");
  }

  @Test
  void amongManyNodesOnlyTheFirstAndTheLeaderBeginAtOnce() {
    rounds.use(withMore(9));
    assertThat(clock.delays()).containsExactly(Duration.ofHours(9).dividedBy(11));

    rounds.leads(true);
    assertThat(clock.delays()).containsExactly(Duration.ofSeconds(13));
    clock.wakeFirst();
    assertThat(asked).hasSize(10);

    rounds.leads(false);
    rounds.leads(true);
    assertThat(clock.delays()).containsExactly(Duration.ofHours(1));
  }

  @Test
  void amongManyNodesAFailureIsToldAtOnceAndTheRestAtTheEnd() {
    List<Integer> toldBefore = new ArrayList<>();
    FenceCheckRounds many =
        new FenceCheckRounds(
            new NodeName("alice"),
            clock,
            node -> {
              toldBefore.add(told.size());
              if (node.value().equals("a3")) {
                meanwhile.run();
              }
              FenceResult result =
                  node.value().equals("a2")
                      ? FenceResult.failed(Cause.UNREACHABLE, "silent")
                      : FenceResult.failed(Cause.ON_CONFIRMED, "on");
              return Optional.of(
                  new NodeDeviceChecks(
                      node,
                      List.of(
                          new NodeDeviceChecks.DeviceCheck(
                              1, new DeviceId("pdu"), result, Duration.ZERO))));
            },
            () -> Instant.EPOCH,
            told::add);
    many.use(withMore(4));

    clock.wakeFirst();

    assertThat(toldBefore).containsExactly(0, 0, 1, 1, 1);
    assertThat(told).hasSize(5).first().asString().contains("pdu/a2", "failed");

    told.clear();
    meanwhile = () -> many.attempted(new NodeName("a1"), attempt(Cause.UNREACHABLE));
    clock.wakeFirst();
    assertThat(told)
        .filteredOn(event -> event.toString().contains("pdu/a1"))
        .as("good news does not replace what was found out since")
        .singleElement()
        .asString()
        .contains("failed");
  }

  /** An unchanged result would not be recorded, so the caller would wait for it in vain. */
  @Test
  void testThatFollowsAnotherAtOnceHasAnAnswerOfItsOwn() throws InterruptedException {
    NodeName bob = new NodeName("bob");
    FenceResult on = FenceResult.failed(Cause.ON_CONFIRMED, "on");
    NodeDeviceChecks check =
        new NodeDeviceChecks(
            bob,
            List.of(new NodeDeviceChecks.DeviceCheck(1, new DeviceId("pdu"), on, Duration.ZERO)));
    BlockingQueue<CoreEvent> answers = new LinkedBlockingQueue<>();
    long began = System.nanoTime();
    FenceCheckRounds tested =
        new FenceCheckRounds(
            new NodeName("alice"),
            clock,
            _ -> Optional.of(check),
            () -> Instant.EPOCH.plusNanos(System.nanoTime() - began),
            answers::add);
    tested.use(ConfigLoader.recorded(YAML).orElseThrow());

    tested.now(bob);
    CoreEvent first = answers.poll(1, TimeUnit.MINUTES);
    tested.now(bob);

    assertThat(answers.poll(1, TimeUnit.MINUTES)).isNotNull().isNotEqualTo(first);
  }

  private static Definitions withMore(int nodes) {
    String more =
        IntStream.rangeClosed(1, nodes)
            .mapToObj("  a%1$d: {links: [127.0.1.%1$d], fence: [pdu]}\n"::formatted)
            .collect(Collectors.joining());
    return ConfigLoader.recorded(YAML.replace("nodes:\n", "nodes:\n" + more)).orElseThrow();
  }

  @Test
  void anEarlyCheckDoesNotWaitForTheRound() throws InterruptedException {
    BlockingQueue<Boolean> checked = new LinkedBlockingQueue<>();
    meanwhile = () -> checked.add(true);
    rounds.use(ConfigLoader.recorded(YAML).orElseThrow());

    rounds.early(new NodeName("bob"));

    assertThat(checked.poll(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void aFailedLoginBetweenTheRoundsSchedulesOneAndIsNotRepeated() {
    NodeName bob = new NodeName("bob");
    DeviceId pdu = new DeviceId("pdu");
    rounds.use(ConfigLoader.recorded(YAML).orElseThrow());
    clock.wakeFirst();
    rounds.watch(bob, pdu, attempt(Cause.ON_CONFIRMED)::result);
    rounds.watch(bob, pdu, attempt(Cause.BUSY)::result);
    assertThat(clock.delays()).containsExactly(Duration.ofHours(1));

    rounds.watch(bob, pdu, attempt(Cause.BAD_PASSWORD)::result);
    assertThat(clock.delays()).containsExactly(Duration.ofSeconds(3));
    assertThat(told).isEmpty();

    clock.wakeFirst();
    rounds.attempted(bob, attempt(Cause.BAD_PASSWORD));
    rounds.watch(
        bob,
        pdu,
        () -> {
          throw new AssertionError("a known failure gets no additional login");
        });
  }

  @Test
  void changeDuringARoundSchedulesAnEarlyRound() {
    rounds.use(ConfigLoader.recorded(YAML).orElseThrow());
    Duration soon = clock.delays().getFirst();
    meanwhile = rounds::soon;
    clock.wakeFirst();
    assertThat(clock.delays()).containsExactly(soon);

    meanwhile = () -> {};
    clock.wakeFirst();
    assertThat(asked).containsExactly(new NodeName("bob"), new NodeName("bob"));
    assertThat(clock.delays()).containsExactly(Duration.ofHours(1));
  }

  @Test
  void wrongPasswordIsCheckedTwiceBeforeItIsFirstReported() {
    FenceAttempt refused = attempt(Cause.BAD_PASSWORD);
    NodeDeviceChecks.DeviceCheck device =
        new NodeDeviceChecks.DeviceCheck(
            refused.level(), refused.device(), refused.result(), refused.took());
    FenceCheckRounds refusing =
        new FenceCheckRounds(
            new NodeName("alice"),
            clock,
            node -> {
              asked.add(node);
              return Optional.of(new NodeDeviceChecks(node, List.of(device)));
            },
            () -> Instant.EPOCH,
            told::add);
    refusing.use(YamlReader.definitionsIn("test", YAML).orElseThrow());

    clock.wakeFirst();
    assertThat(asked).hasSize(2);
    assertThat(told).hasSize(1);

    clock.wakeFirst();
    assertThat(asked).hasSize(3);
  }
}
