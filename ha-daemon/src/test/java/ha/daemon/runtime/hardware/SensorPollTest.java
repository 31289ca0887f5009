package ha.daemon.runtime.hardware;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.api.status.SensorReport;
import ha.core.controller.Samples;
import ha.daemon.runtime.hardware.SensorPoll.Sample;
import ha.fencing.BmcSensors;
import ha.fencing.device.Cause;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.hardware.HardwareSettings;
import ha.model.hardware.SensorReading;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SensorPollTest {
  private static final List<SensorReading> FANS =
      List.of(new SensorReading(Component.FAN, "Fan 1", Condition.OK, "", Optional.empty()));
  private static final Duration INTERVAL = Duration.ofSeconds(60);
  private static final SensorReport HEALTHY = SensorReport.of(FANS).withParts(List.of(), List.of());

  private final List<Optional<String>> published = new ArrayList<>();
  private final SensorPoll poll = new SensorPoll(Runnable::run, published::add, second(0));
  private int reads;

  private static MonoTime second(int number) {
    return new MonoTime(0).plus(Duration.ofSeconds(number));
  }

  private void run(int from, int to, boolean allowed, BmcSensors.Result result) {
    for (int i = from; i < to; i++) {
      poll.tick(
          () -> {
            reads++;
            return SensorPolling.sample(result, INTERVAL);
          },
          allowed,
          second(i));
    }
  }

  @Test
  void readingsBecomeUnknownWhileReadsAreForbidden() {
    BmcSensors.Result healthy = new BmcSensors.Readings(FANS, List.of());
    run(0, 100, true, healthy);
    assertThat(published).containsExactly(Optional.of(HEALTHY.write()));
    run(100, 400, false, healthy);
    assertThat(reads).isEqualTo(2);
    assertThat(published.getLast().orElseThrow()).contains("no read has finished recently");
    run(400, 402, true, healthy);
    assertThat(published.getLast()).contains(HEALTHY.write());
    poll.stop();
    assertThat(published.getLast()).isEmpty();
  }

  @Test
  void aLastingFailureIsNotRetriedSoon() {
    run(0, 1500, true, new BmcSensors.Failed(Cause.BAD_CONFIGURATION, "no password"));
    assertThat(reads).isEqualTo(1);
    assertThat(published).containsExactly(Optional.of(SensorReport.failed("no password").write()));
  }

  @Test
  void aRunningReadIsInterrupted() throws InterruptedException {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch interrupted = new CountDownLatch(1);
    Callable<Sample> hanging =
        () -> {
          started.countDown();
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            interrupted.countDown();
          }
          return Sample.of(HEALTHY, INTERVAL);
        };
    SensorPoll threaded = new SensorPoll(Thread::startVirtualThread, published::add, second(0));
    threaded.tick(hanging, true, second(0));
    assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
    threaded.tick(hanging, false, second(1));
    assertThat(interrupted.await(30, TimeUnit.SECONDS)).isTrue();
    assertThat(published).isEmpty();
  }

  @Test
  void bmcsAreNotReadWhileANodeMayNeedFencing() {
    Instant at = Samples.EPOCH;
    Incarnation first = new Incarnation(1);
    var both =
        new LedgerEntry.TermBegan(
            at, new Term(1), ALICE, new TreeMap<>(Map.of(ALICE, first, BOB, first)));
    var lost = new LedgerEntry.NodeLost(at, BOB, first, "");
    var request =
        new OperatorOverride.FenceWanted(
            BOB, Optional.of(first), FenceMode.REBOOT, Optional.empty());
    assertThat(pauses(both)).isFalse();
    assertThat(pauses(both, lost)).isTrue();
    assertThat(pauses(both, new LedgerEntry.OverrideSet(at, request, "root", ""))).isTrue();
    assertThat(
            pauses(
                both, lost, new LedgerEntry.FenceConfirmed(at, BOB, first, "pdu", "cluster", "")))
        .isFalse();
  }

  @Test
  void monitoringIsOffByDefault() {
    assertThat(HardwareSettings.of(definitions()))
        .isEqualTo(new HardwareSettings(false, INTERVAL, false, Duration.ofMinutes(5), false));
  }

  private static boolean pauses(LedgerEntry... entries) {
    ClusterRecord record = ClusterRecord.EMPTY;
    for (LedgerEntry entry : entries) {
      record = record.apply(record.position(), entry);
    }
    return HardwareAdapter.mayNeedFencing(definitions(), record, Samples.EPOCH);
  }

  private static Definitions definitions() {
    return Samples.read(Samples.yaml(List.of(ALICE, BOB), "")).orElseThrow();
  }

  @Test
  void aBmcWithoutSensorsIsReported() {
    var nothing = new BmcSensors.Readings(List.of(), List.of());
    assertThat(SensorPolling.sample(nothing, INTERVAL).report().orElseThrow())
        .contains("lists no power supply");
  }
}
