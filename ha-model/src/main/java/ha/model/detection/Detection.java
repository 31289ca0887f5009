package ha.model.detection;

import static java.util.Comparator.comparing;

import ha.model.Durations;
import ha.model.definition.ClusterSettings;
import ha.model.definition.DetectionBounds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes the failure detection timeout from the configuration and observed heartbeat gaps. The
 * active value depends on no clock, so nodes with the same cluster state agree on it. Time advances
 * only through {@link #after}, which the leader calls.
 */
public final class Detection {
  /** Slightly more than a month, so that gaps caused by monthly jobs are remembered. */
  private static final Duration REMEMBERED = Duration.ofDays(35);

  /** The minimum interval for recording a recurring gap again. */
  private static final Duration FRESH = Duration.ofDays(1);

  /** A longer gap is an outage, which a failover should not wait out. */
  private static final Duration OUTAGE = Duration.ofSeconds(30);

  /**
   * The timeout for problems of unknown severity: hung nodes, and heartbeat loss, which may be the
   * only warning before the first long gap.
   */
  private static final Duration WARY = Duration.ofSeconds(3);

  private static final Duration WARY_FOR = Duration.ofHours(1);

  private final ClusterSettings settings;
  private final DetectionBounds bounds;
  private final Experience experience;

  /**
   * @param settings the configured settings
   */
  public Detection(ClusterSettings settings, Optional<Experience> known) {
    Duration written = settings.detection();
    this.settings = settings;
    this.bounds = settings.range();
    this.experience =
        new Experience(
            written,
            known.filter(e -> e.written().equals(written)).map(Experience::learnt).orElse(written),
            known.map(Experience::silences).orElse(List.of()));
  }

  /**
   * A suggested setting that would tolerate a gap beyond the configured bounds.
   *
   * @param line the line to add under {@code cluster}
   */
  public record Proposal(Duration detection, String line, Silence because) {}

  public Experience experience() {
    return experience;
  }

  /** The active failure detection timeout. */
  public Duration inForce() {
    return atLeast(experience.learnt(), telling(experience.silences()));
  }

  /** The gap that determines the active timeout, if any. */
  public Optional<Silence> cause() {
    return telling(experience.silences())
        .filter(silence -> bounds.leaveChoice() && isAvoidable(silence))
        .max(comparing(this::need).thenComparing(Silence::kind).thenComparing(Silence::at))
        .filter(silence -> need(silence).compareTo(inForce()) >= 0);
  }

  /** Explains the active timeout, without a timestamp. */
  public String reason() {
    if (!bounds.leaveChoice()) {
      return "set in the configuration";
    }
    int learnt = inForce().compareTo(settings.detection());
    String otherwise =
        learnt == 0
            ? "the initial value"
            : learnt < 0
                ? "lowered because heartbeats have been steady"
                : "decreasing while heartbeats are steady";
    return cause().map(Silence::text).orElse(otherwise);
  }

  /** Present only if a gap approached or exceeded the maximum timeout. */
  public Optional<Proposal> proposal() {
    Duration close = DetectionBounds.leaseOf(bounds.most());
    String key = bounds.leaveChoice() ? "detection-max: " : "detection: ";
    return measured(experience.silences())
        .filter(silence -> silence.length().compareTo(close) > 0)
        .max(comparing(this::need).thenComparing(Silence::at))
        .map(silence -> new Proposal(need(silence), key + Durations.text(need(silence)), silence));
  }

  /** Whether a gap can affect the active timeout or the proposal. */
  public boolean matters(Silence silence) {
    boolean outage = silence.length().compareTo(OUTAGE) > 0 && !isAvoidable(silence);
    boolean heeded = bounds.leaveChoice() || silence.kind() != Silence.Kind.LOSSY;
    return heeded && !outage && need(silence).compareTo(bounds.least()) > 0;
  }

  /** The timeout that tolerates a gap: 1.5 times its length plus one heartbeat interval. */
  public Duration need(Silence silence) {
    // Runs for every heartbeat, so avoid Duration's BigDecimal multiplication.
    Duration longer = silence.length().plusMillis(silence.length().toMillis() / 2);
    Duration borne = DurationRounding.up(longer.plus(settings.heartbeat()));
    return switch (silence.kind()) {
      case LOSSY -> WARY;
      case HUNG -> Durations.max(WARY, borne);
      case UNHEARD, PAUSED, LOST -> borne;
    };
  }

  /**
   * Returns the updated state. The timeout rises immediately, and falls by a quarter per {@code
   * detection-decay} unless a remembered gap prevents that.
   *
   * @param news the gaps that have just ended; may include known ones
   * @param watched how long the nodes were observed together since the learned value last changed
   */
  public Detection after(List<Silence> news, Duration watched, Instant now) {
    List<Silence> silences = new ArrayList<>(experience.silences());
    silences.removeIf(silence -> isOlder(silence, memory(silence), now));
    for (Silence one : news.stream().filter(this::matters).toList()) {
      if (one.kind() != Silence.Kind.HUNG) {
        remember(one.endedAt(now), silences);
      } else if (!isOlder(one, REMEMBERED, now)) {
        rememberHang(one, silences);
      }
    }
    Duration learnt = experience.learnt();
    if (bounds.leaveChoice()) {
      learnt = atLeast(learnt, measured(experience.silences()));
      if (watched.compareTo(bounds.patience()) >= 0) {
        learnt = DurationRounding.down(learnt.multipliedBy(3).dividedBy(4));
      }
      learnt = atLeast(learnt, measured(silences));
    }
    return new Detection(
        settings, Optional.of(new Experience(experience.written(), learnt, silences)));
  }

  private void remember(Silence news, List<Silence> silences) {
    Optional<Silence> known = silences.stream().filter(one -> isAlike(one, news)).findFirst();
    Duration fresh = Durations.min(FRESH, memory(news).dividedBy(4));
    boolean saysMore =
        known.isEmpty()
            || isOlder(known.get(), fresh, news.at())
            || news.kind().compareTo(known.get().kind()) > 0;
    if (saysMore) {
      known.ifPresent(silences::remove);
      silences.add(news);
    }
  }

  /** Ignores repeats, because each leader finds the same hangs. Keeps two per required timeout. */
  private void rememberHang(Silence hang, List<Silence> silences) {
    if (hangs(silences).allMatch(known -> known.at().isBefore(hang.at()))) {
      List<Silence> alike = hangs(silences).filter(known -> isAlike(known, hang)).toList();
      if (alike.size() > 1) {
        silences.remove(alike.getFirst());
      }
      silences.add(hang);
    }
  }

  /** Whether two gaps require the same timeout for the same period. */
  public boolean isAlike(Silence one, Silence other) {
    return need(one).equals(need(other))
        && (one.kind() == Silence.Kind.LOSSY) == (other.kind() == Silence.Kind.LOSSY)
        && (one.kind() == Silence.Kind.HUNG) == (other.kind() == Silence.Kind.HUNG)
        && isAvoidable(one) == isAvoidable(other);
  }

  private static Duration memory(Silence silence) {
    return silence.kind() == Silence.Kind.LOSSY ? WARY_FOR : REMEMBERED;
  }

  /** Also true for future times, so that a wrong clock cannot keep a gap forever. */
  private static boolean isOlder(Silence silence, Duration age, Instant now) {
    return Duration.between(silence.at(), now).abs().compareTo(age) >= 0;
  }

  /**
   * After a gap longer than the maximum timeout, the node is declared lost in any case. Raising the
   * timeout would then only slow down failovers.
   */
  private boolean isAvoidable(Silence silence) {
    return silence.length().compareTo(bounds.most()) < 0;
  }

  private static Stream<Silence> hangs(List<Silence> silences) {
    return silences.stream().filter(silence -> silence.kind() == Silence.Kind.HUNG);
  }

  /** Ignores a single hang, which may have been a crash or a test. */
  private static Stream<Silence> telling(List<Silence> silences) {
    boolean several = hangs(silences).count() > 1;
    return silences.stream().filter(silence -> several || silence.kind() != Silence.Kind.HUNG);
  }

  /** Excludes heartbeat loss, which is only a warning sign. */
  private static Stream<Silence> measured(List<Silence> silences) {
    return telling(silences).filter(silence -> silence.kind() != Silence.Kind.LOSSY);
  }

  private Duration atLeast(Duration time, Stream<Silence> silences) {
    return bounds.clamp(
        silences.filter(this::isAvoidable).map(this::need).reduce(time, Durations::max));
  }
}
