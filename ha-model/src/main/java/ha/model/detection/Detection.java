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
 * The detection that follows from the definitions and from what the cluster has seen. What is in
 * force depends on no clock, so all who have the same record have the same; time passes only by
 * {@link #after}, which the leader asks.
 */
public final class Detection {
  /** What is done once a month is forgotten a few days late rather than early. */
  private static final Duration REMEMBERED = Duration.ofDays(35);

  /** One that comes all the time is written down no more often than this. */
  private static final Duration FRESH = Duration.ofDays(1);

  /** A longer one is an outage, which nobody would want the services to wait for. */
  private static final Duration OUTAGE = Duration.ofSeconds(30);

  /**
   * Taken where something is wrong, and how badly is not known: while beats get lost, which is the
   * only sign that may come before the first long silence, and when nodes hang.
   */
  private static final Duration WARY = Duration.ofSeconds(3);

  private static final Duration WARY_FOR = Duration.ofHours(1);

  private final ClusterSettings settings;
  private final DetectionBounds bounds;
  private final Experience experience;

  /**
   * @param settings as the definitions say them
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
   * What to write so that a silence is borne which the definitions do not allow for.
   *
   * @param line as it would stand under {@code cluster}
   */
  public record Proposal(Duration detection, String line, Silence because) {}

  public Experience experience() {
    return experience;
  }

  /** The silence after which a node is lost. */
  public Duration inForce() {
    return atLeast(experience.learnt(), telling(experience.silences()));
  }

  /** The silence for whose sake it is as long as it is; empty if none asks for so much. */
  public Optional<Silence> cause() {
    return telling(experience.silences())
        .filter(silence -> bounds.leaveChoice() && isAvoidable(silence))
        .max(comparing(this::need).thenComparing(Silence::kind).thenComparing(Silence::at))
        .filter(silence -> need(silence).compareTo(inForce()) >= 0);
  }

  /** Why it is what it is, for people; without a moment. */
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

  /** Only where a silence came close to the most that is allowed, or was longer. */
  public Optional<Proposal> proposal() {
    Duration close = DetectionBounds.leaseOf(bounds.most());
    String key = bounds.leaveChoice() ? "detection-max: " : "detection: ";
    return measured(experience.silences())
        .filter(silence -> silence.length().compareTo(close) > 0)
        .max(comparing(this::need).thenComparing(Silence::at))
        .map(silence -> new Proposal(need(silence), key + Durations.text(need(silence)), silence));
  }

  /** Whether a silence can make any difference, to what is in force or what is proposed. */
  public boolean matters(Silence silence) {
    boolean outage = silence.length().compareTo(OUTAGE) > 0 && !isAvoidable(silence);
    boolean heeded = bounds.leaveChoice() || silence.kind() != Silence.Kind.LOSSY;
    return heeded && !outage && need(silence).compareTo(bounds.least()) > 0;
  }

  /** The detection that bears a silence: half as long again, and one lost beat more. */
  public Duration need(Silence silence) {
    // Each beat ends a silence, and Duration would multiply with BigDecimal.
    Duration longer = silence.length().plusMillis(silence.length().toMillis() / 2);
    Duration borne = RoundTimes.up(longer.plus(settings.heartbeat()));
    return switch (silence.kind()) {
      case LOSSY -> WARY;
      case HUNG -> Durations.max(WARY, borne);
      case UNHEARD, PAUSED, LOST -> borne;
    };
  }

  /**
   * What holds a moment later. It rises at once, and falls by a quarter for each {@code
   * detection-patience} in which nothing that is remembered speaks against that.
   *
   * @param news silences that have just ended; known ones may be among them
   * @param watched for how long the nodes were seen together since what is learnt changed last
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
        learnt = RoundTimes.down(learnt.multipliedBy(3).dividedBy(4));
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

  /**
   * Each leader finds the same ones in the record. Of those that ask for the same, two are kept.
   */
  private void rememberHang(Silence hang, List<Silence> silences) {
    if (hangs(silences).allMatch(known -> known.at().isBefore(hang.at()))) {
      List<Silence> alike = hangs(silences).filter(known -> isAlike(known, hang)).toList();
      if (alike.size() > 1) {
        silences.remove(alike.getFirst());
      }
      silences.add(hang);
    }
  }

  /** Whether two silences ask for the same, for equally long. */
  public boolean isAlike(Silence one, Silence other) {
    return need(one).equals(need(other))
        && (one.kind() == Silence.Kind.LOSSY) == (other.kind() == Silence.Kind.LOSSY)
        && (one.kind() == Silence.Kind.HUNG) == (other.kind() == Silence.Kind.HUNG)
        && isAvoidable(one) == isAvoidable(other);
  }

  private static Duration memory(Silence silence) {
    return silence.kind() == Silence.Kind.LOSSY ? WARY_FOR : REMEMBERED;
  }

  /** Also what lies that far ahead: a clock that was wrong must not keep anything for ever. */
  private static boolean isOlder(Silence silence, Duration age, Instant now) {
    return Duration.between(silence.at(), now).abs().compareTo(age) >= 0;
  }

  /** To rise for one that costs the node anyway would only make every takeover slower. */
  private boolean isAvoidable(Silence silence) {
    return silence.length().compareTo(bounds.most()) < 0;
  }

  private static Stream<Silence> hangs(List<Silence> silences) {
    return silences.stream().filter(silence -> silence.kind() == Silence.Kind.HUNG);
  }

  /** One hang says nothing: it may have been a crash, or somebody has tried the cluster out. */
  private static Stream<Silence> telling(List<Silence> silences) {
    boolean several = hangs(silences).count() > 1;
    return silences.stream().filter(silence -> several || silence.kind() != Silence.Kind.HUNG);
  }

  /** Those that are more than a sign. */
  private static Stream<Silence> measured(List<Silence> silences) {
    return telling(silences).filter(silence -> silence.kind() != Silence.Kind.LOSSY);
  }

  private Duration atLeast(Duration time, Stream<Silence> silences) {
    return bounds.clamp(
        silences.filter(this::isAvoidable).map(this::need).reduce(time, Durations::max));
  }
}
