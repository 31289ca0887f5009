package ha.daemon.core;

import ha.daemon.controller.Controller;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.Build;
import ha.model.MonoTime;
import ha.model.definition.Definitions;
import ha.model.detection.Detection;
import ha.model.detection.Experience;
import ha.model.detection.Silence;
import ha.model.detection.TimesInForce;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Between the agreement, which measures silences and goes by a detection, and the record, which
 * remembers: the leader writes down what has changed, and every node follows what is committed.
 */
final class DetectionReview {
  private static final long TOKEN = Long.MIN_VALUE + 1;
  private static final Duration REVIEW = Duration.ofSeconds(1);

  private final List<Silence> news = new ArrayList<>();
  private final Hangs hangs = new Hangs();
  private Optional<Experience> followed = Optional.empty();
  private boolean redefined;
  private boolean writing;
  private @Nullable MonoTime reviewedAt;

  /** By this daemon's own clock: time in which it was off or alone proves nothing. */
  private Duration watched = Duration.ZERO;

  void redefined() {
    redefined = true;
  }

  /** What the agreement is to go by, if the record says anything new of that. */
  Optional<AgreementEvent> retimed(Controller controller) {
    Optional<Experience> experience = controller.record().experience();
    if (!redefined && experience.equals(followed)) {
      return Optional.empty();
    }
    if (!experience.map(Experience::learnt).equals(followed.map(Experience::learnt))) {
      watched = Duration.ZERO;
    }
    redefined = false;
    followed = experience;
    return controller
        .definitions()
        .map(d -> new AgreementEvent.SettingsChanged(TimesInForce.of(d, experience)));
  }

  void ended(List<Silence> silences) {
    silences.stream().filter(silence -> !news.contains(silence)).forEach(news::add);
  }

  /** Whether the append that ended was one from here. */
  boolean appended(long token) {
    writing &= token != TOKEN;
    return token == TOKEN;
  }

  /**
   * What the leader has to write, if anything.
   *
   * @param format in which the cluster works
   */
  Optional<AgreementEvent> tick(Controller controller, int format, MonoTime now, Instant wall) {
    boolean known = format >= Build.SILENCES;
    boolean due = reviewedAt == null || now.since(reviewedAt).compareTo(REVIEW) >= 0;
    boolean together = controller.leader().isPresent() && controller.record().members().size() > 1;
    if (due) {
      reviewedAt = now;
      watched = together && known ? watched.plus(REVIEW) : watched;
    }
    Optional<Definitions> definitions = controller.definitions();
    if (!known || writing || !controller.isLeading() || definitions.isEmpty()) {
      return Optional.empty();
    }
    return due || !news.isEmpty()
        ? review(definitions.get(), controller.record(), wall)
        : Optional.empty();
  }

  private Optional<AgreementEvent> review(
      Definitions definitions, ClusterRecord record, Instant wall) {
    Detection before = new Detection(definitions.cluster(), followed);
    news.addAll(hangs.news(record, before.inForce()));
    Detection after = before.after(news, watched, wall);
    news.clear();
    if (after.experience().equals(before.experience())) {
      return Optional.empty();
    }
    writing = true;
    LedgerEntry entry =
        new LedgerEntry.DetectionReviewed(
            wall, after.experience(), before.inForce(), after.inForce(), after.reason());
    return Optional.of(new AgreementEvent.Append(TOKEN, List.of(entry)));
  }
}
