package ha.model.detection;

import static ha.model.detection.Silence.Kind.HUNG;
import static ha.model.detection.Silence.Kind.LOSSY;
import static ha.model.detection.Silence.Kind.LOST;
import static ha.model.detection.Silence.Kind.PAUSED;
import static ha.model.detection.Silence.Kind.UNHEARD;
import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.definition.ClusterSettings;
import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how the failure detection timeout adapts from day to day. */
final class DetectionTest {
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private Detection detection = new Detection(ClusterSettings.named("a"), Optional.empty());

  private static Definitions definitions(String times, String more) {
    String yaml = "cluster: {name: a, " + times + "}\nnodes: {bob: {links: [10.0.0.1]}}\n" + more;
    return new YamlReader().read("test", yaml).definitions().orElseThrow();
  }

  private void define(String times) {
    ClusterSettings settings = definitions(times, "").cluster();
    detection = new Detection(settings, Optional.of(detection.experience()));
  }

  private Silence silence(Silence.Kind kind, String length) {
    return new Silence(now, new NodeName("bob"), Durations.parse(length), kind);
  }

  private String after(Silence.Kind kind, String length) {
    now = now.plusSeconds(60);
    return after(List.of(silence(kind, length)), Duration.ZERO);
  }

  private String after(List<Silence> news, Duration watched) {
    detection = detection.after(news, watched, now);
    return Durations.text(detection.inForce());
  }

  /** The active timeout after each day. */
  private List<String> quietDays(int days) {
    List<String> seen = new ArrayList<>();
    for (int day = 0; day < days; day++) {
      now = now.plus(Duration.ofDays(1));
      seen.add(after(List.of(), Duration.ofDays(1)));
    }
    return seen;
  }

  private Optional<String> proposal() {
    return detection.proposal().map(Detection.Proposal::line);
  }

  @Test
  void steadyHeartbeatsLowerTheTimeoutToTheMinimumInTwoDays() {
    assertThat(after(UNHEARD, "300ms")).isEqualTo("1s");
    assertThat(detection.experience().silences()).isEmpty();
    assertThat(quietDays(3)).containsExactly("700ms", "600ms", "600ms");
    assertThat(detection.reason()).isEqualTo("lowered because heartbeats have been steady");
  }

  @Test
  void unobservedTimeDoesNotLowerTheTimeout() {
    now = now.plus(Duration.ofDays(100));
    assertThat(after(List.of(), Duration.ofHours(23))).isEqualTo("1s");
  }

  @Test
  void shortGapLimitsHowFarTheTimeoutFalls() {
    after(UNHEARD, "450ms");
    assertThat(quietDays(3)).containsOnly("800ms");
    assertThat(detection.reason()).isEqualTo("no heartbeat from bob for 450 ms");
  }

  @Test
  void timeoutRisesImmediatelyStaysForWeeksAndFallsSlowly() {
    assertThat(after(LOST, "2200ms")).isEqualTo("3500ms");
    assertThat(quietDays(34)).containsOnly("3500ms");
    assertThat(quietDays(6))
        .containsExactly("2500ms", "1800ms", "1200ms", "900ms", "600ms", "600ms");
  }

  @Test
  void monthlyGapIsNeverForgotten() {
    for (int month = 0; month < 4; month++) {
      after(PAUSED, "2200ms");
      assertThat(quietDays(31)).containsOnly("3500ms");
    }
  }

  @Test
  void laterShorterGapAppliesAfterTheLongOneExpires() {
    after(PAUSED, "2200ms");
    quietDays(30);
    after(PAUSED, "1s");
    assertThat(quietDays(20).getLast()).isEqualTo("1600ms");
  }

  @Test
  void lostHeartbeatsRaiseTheTimeoutForAnHour() {
    assertThat(after(LOSSY, "200ms")).isEqualTo("3s");
    now = now.plus(Duration.ofMinutes(50));
    after(LOSSY, "200ms");
    now = now.plus(Duration.ofMinutes(50));
    assertThat(after(List.of(), Duration.ZERO)).isEqualTo("3s");
    now = now.plus(Duration.ofMinutes(10));
    assertThat(after(List.of(), Duration.ZERO)).isEqualTo("1s");
  }

  @Test
  void singleHangIsIgnoredEvenIfReportedRepeatedly() {
    Silence first = silence(HUNG, "1s");
    assertThat(after(List.of(first), Duration.ZERO)).isEqualTo("1s");
    assertThat(after(List.of(first), Duration.ZERO)).isEqualTo("1s");
    assertThat(after(HUNG, "1s")).isEqualTo("3s");
    assertThat(after(HUNG, "3s")).isEqualTo("5s");
    assertThat(after(HUNG, "5s")).isEqualTo("5s");
    assertThat(proposal()).contains("detection-max: 8s");
  }

  @Test
  void timeoutAboveTheMaximumIsOnlySuggested() {
    assertThat(after(LOST, "7s")).isEqualTo("1s");
    assertThat(proposal()).contains("detection-max: 15s");
    define("detection-most: 15s");
    assertThat(detection.inForce()).hasSeconds(15);
    assertThat(proposal()).isEmpty();
  }

  @Test
  void longOutageDoesNotCountAsAHeartbeatGap() {
    assertThat(after(LOST, "10min")).isEqualTo("1s");
    assertThat(detection.experience().silences()).isEmpty();
  }

  @Test
  void configuredTimeoutStaysAndABetterOneIsSuggested() {
    define("detection: 1s");
    assertThat(quietDays(5)).containsOnly("1s");
    assertThat(after(LOSSY, "200ms")).isEqualTo("1s");
    assertThat(after(UNHEARD, "700ms")).isEqualTo("1s");
    assertThat(proposal()).isEmpty();
    assertThat(after(LOST, "2200ms")).isEqualTo("1s");
    assertThat(proposal()).contains("detection: 3500ms");
  }

  @Test
  void newInitialTimeoutAppliesImmediately() {
    quietDays(3);
    define("detection: 4s, detection-least: 1s");
    assertThat(detection.inForce()).hasSeconds(4);
    assertThat(quietDays(5)).containsExactly("3s", "2s", "1400ms", "1s", "1s");
  }

  @Test
  void gapHistoryIsBoundedAndIgnoresKnownGaps() {
    for (int millis = 1; millis < 60_000; millis += 7) {
      after(
          List.of(silence(UNHEARD, millis + "ms"), silence(PAUSED, millis + "ms")), Duration.ZERO);
    }
    Experience full = detection.experience();
    assertThat(full.silences()).hasSizeLessThan(40);
    after(UNHEARD, "2200ms");
    assertThat(detection.experience()).isEqualTo(full);
  }

  @Test
  void leaseFollowsTheTimeoutWithinTheConfiguredWatchdogMargin() {
    after(PAUSED, "2200ms");
    Optional<Experience> known = Optional.of(detection.experience());
    Definitions usual = definitions("fencing: false", "");
    assertThat(ActiveTimeouts.of(usual, known).lease()).hasMillis(2800);
    assertThat(ActiveTimeouts.longestLease(usual)).hasSeconds(4);
    Definitions tight =
        definitions("fencing: false", "fence-devices: {self: {agent: watchdog, margin: 2s}}");
    assertThat(ActiveTimeouts.of(tight, known).lease()).hasSeconds(1);
    assertThat(ActiveTimeouts.longestLease(tight)).hasSeconds(1);
    assertThat(ActiveTimeouts.of(definitions("detection: 5s", ""), known).lease()).hasSeconds(4);
  }
}
