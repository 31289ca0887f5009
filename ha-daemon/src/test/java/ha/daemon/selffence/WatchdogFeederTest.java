package ha.daemon.selffence;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.WatchdogPromise;
import ha.core.controller.state.NodeActivity;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WatchdogFeederTest {
  private static final MonoTime BEGAN = new MonoTime(0);
  private final WatchdogFeeder feeder = new WatchdogFeeder(Duration.ofSeconds(10), BEGAN);

  private WatchdogFeeder.Verdict feed(long millis, boolean mayAct, boolean holding) {
    NodeActivity held = holding ? NodeActivity.SOMETHING : NodeActivity.NOTHING;
    WatchdogFacts facts = new WatchdogFacts(mayAct, held, true, Optional.empty(), Optional.empty());
    return feeder.at(
        at(millis), facts.resetReason(WatchdogPromise.AUTHORITY, holding), facts.spared());
  }

  private static MonoTime at(long millis) {
    return BEGAN.plus(Duration.ofMillis(millis));
  }

  @Test
  void feedsWithALeaseRegardlessOfActiveResources() {
    assertThat(feed(1000, true, true).feed()).isTrue();
    assertThat(feed(2000, true, false).feed()).isTrue();
  }

  @Test
  void feedsWithoutALeaseIfNoResourceIsActive() {
    assertThat(feed(60_000, false, false).feed()).isTrue();
  }

  @Test
  void stopsFeedingAndWarnsWithActiveResourcesButNoLease() {
    feed(1000, true, true);
    List<Long> warned = new ArrayList<>();
    for (long t = 1100; t <= 12_000; t += 100) {
      WatchdogFeeder.Verdict verdict = feed(t, false, true);
      assertThat(verdict.feed()).isFalse();
      long when = t;
      verdict.sentence().ifPresent(s -> warned.add(when));
    }
    assertThat(warned).containsExactly(4000L, 7000L, 10_000L);
  }

  @Test
  void feedingResumesIfTheResourcesStopInTime() {
    feed(1000, true, true);
    assertThat(feed(5000, false, true).sentence().orElse("")).contains("in 6 s");

    WatchdogFeeder.Verdict verdict = feed(6000, false, false);
    assertThat(verdict.feed()).isTrue();
    assertThat(verdict.sentence().orElse("")).contains("this node no longer needs to be reset");
  }
}
