package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.FenceChecks;
import ha.api.FenceChecks.Check;
import ha.api.FenceHistory;
import ha.api.FenceHistory.FenceRecord;
import ha.api.FenceIdentity;
import ha.api.FenceIdentity.Proof;
import ha.api.NodeStatus.CheckState;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.StatusProblem;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.plan.Problem.Severity;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** {@code hactl fence test}. */
class FenceTestTest extends CommandTest {
  private static final NodeName CAROL = new NodeName("carol");

  private volatile Optional<FenceIdentity> identity = Optional.of(FenceIdentity.UNPROVEN);
  private volatile List<StatusProblem> warnings = List.of();

  private Check check(int level, String device, NodeName by, CheckState state, Instant at) {
    String detail =
        state == CheckState.OK
            ? "ON_CONFIRMED (power on, logged in as operator with suite 17)"
            : "BAD_PASSWORD (the BMC does not share our password)";
    return new Check(
        level, new DeviceId(device), "ipmi", by, state, Optional.of(at), detail, identity);
  }

  /** Each query returns newer results than the previous one. */
  private void devicesSay(CheckState ofBob) {
    AtomicInteger looks = new AtomicInteger();
    daemon()
        .on(
            Endpoints.FENCE_CHECKS,
            query -> {
              Instant at = Samples.NOW.plusSeconds(looks.incrementAndGet());
              return new FenceChecks(
                  query.node(),
                  List.of(
                      check(1, "alice-bmc", Samples.BOB, ofBob, at),
                      check(1, "alice-bmc", CAROL, CheckState.OK, at),
                      check(2, "alice-pdu", CAROL, CheckState.FAILED, at)),
                  warnings);
            });
  }

  @Test
  void everyDeviceIsAskedFromEveryMember() throws IOException {
    devicesSay(CheckState.OK);

    Run run = run().width(110).hactl("fence", "test", "alice");

    Golden.check("fence-test", run.out());
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(daemon().received(OrderRequest.class))
        .extracting(OrderRequest::order)
        .containsExactly(new Order.FenceTestOrder(Samples.ALICE, ""));
  }

  @Test
  void anUnprovenDeviceGetsNoCheckMarkButPassesTheTest() {
    identity = Optional.empty();
    devicesSay(CheckState.OK);

    Run run = run().width(200).hactl("fence", "test", "alice");

    assertThat(run.out())
        .doesNotContain("✔")
        .contains("▲ cannot tell whether alice-bmc belongs to alice");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void aMatchingGuidStillAsksForARealTest() {
    identity = Optional.of(new FenceIdentity(Proof.GUID, Optional.empty(), Optional.empty()));
    devicesSay(CheckState.OK);

    assertThat(run().width(200).hactl("fence", "test", "alice").out())
        .contains(
            "✔ alice-bmc belongs to alice according to the system GUID that the device reports;"
                + " the device was never tested with a power cycle");
  }

  @Test
  void clearNeedsAReasonAndAConfirmation() {
    assertThat(run().hactl("fence", "clear", "bob", "--yes").code()).isEqualTo(ExitCode.USAGE);
    assertThat(run().hactl("fence", "clear", "bob", "--reason", "checked").code())
        .isEqualTo(ExitCode.REFUSED);
    assertThat(run().hactl("fence", "clear", "bob", "--reason", "checked", "--yes").code())
        .isEqualTo(ExitCode.OK);
    assertThat(daemon().received(OrderRequest.class))
        .extracting(OrderRequest::order)
        .containsExactly(new Order.FenceClearOrder(Samples.BOB, "checked"));
  }

  /** The real fence has proved and timed the devices. */
  private List<FenceRecord> measured(FenceRecord fence) {
    Optional<Duration> latency = Optional.of(Duration.ofMillis(2100));
    identity = Optional.of(new FenceIdentity(Proof.REAL_FENCE, latency, Optional.of(Samples.NOW)));
    warnings =
        List.of(
            new StatusProblem(
                Severity.WARNING,
                Optional.empty(),
                Optional.of(Samples.BOB),
                "fence-delay 2s is too short",
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                List.of(Fix.advice("set 'fence-delay")),
                Optional.empty(),
                Optional.empty()));
    return List.of(fence);
  }

  @Test
  void aMemberThatCouldNotFenceIsNamed() {
    devicesSay(CheckState.FAILED);

    Run run = run().width(110).hactl("fence", "test", "alice");

    assertThat(run.out()).startsWith("✖ alice cannot be fenced by bob").contains("BAD_PASSWORD");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void nothingIsSwitchedWhereTheDryTestFails() {
    devicesSay(CheckState.FAILED);

    Run run = run().hactl("fence", "test", "alice", "--power-cycle", "--yes");

    assertThat(run.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(daemon().received(OrderRequest.class))
        .extracting(OrderRequest::order)
        .noneMatch(Order.FenceOrder.class::isInstance);
  }

  @Test
  void reallySwitchesOffAndTellsWhatWasReadBack() {
    devicesSay(CheckState.OK);
    AtomicInteger looks = new AtomicInteger();
    daemon()
        .on(
            Endpoints.FENCE_HISTORY,
            all ->
                new FenceHistory(
                    looks.getAndIncrement() == 0
                        ? List.of()
                        : measured(
                            new FenceRecord(
                                Samples.BOB,
                                new Incarnation(3),
                                Samples.NOW,
                                Optional.of(Samples.NOW.plus(Duration.ofMillis(900))),
                                FenceHistory.Outcome.CONFIRMED,
                                "bob-bmc",
                                "cluster",
                                "test",
                                "off read back",
                                1,
                                Optional.empty()))));

    Run run = run().hactl("fence", "test", "bob", "--power-cycle", "--yes");

    assertThat(run.out())
        .contains("✔ bob was powered off by bob-bmc in 900 ms; the power-off was confirmed")
        .contains("proved by a real fencing operation; power-off latency 2.1 s")
        .contains("▲ fence-delay 2s is too short")
        .doesNotContain("--power-cycle");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(daemon().received(OrderRequest.class))
        .extracting(OrderRequest::order)
        .contains(
            new Order.FenceOrder(
                Samples.BOB, FenceMode.REBOOT, "test of the fencing of bob", Optional.of(true)));
  }

  @Test
  void reallyAsksFirst() {
    devicesSay(CheckState.OK);
    daemon().on(Endpoints.FENCE_HISTORY, all -> new FenceHistory(List.of()));

    Run run = run().hactl("fence", "test", "bob", "--power-cycle");

    assertThat(run.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains("this command needs a confirmation");
  }
}
