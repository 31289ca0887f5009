package ha.core.api.verdict;

import ha.api.VerdictAnswer;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.api.VerdictResult;
import ha.model.ledger.ToolEvidence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the findings for one answer. A yes needs evidence, not only the absence of faults. */
final class AnswerBuilder {
  private final VerdictQuestion question;
  private final Instant now;
  private final Set<VerdictReason> faults = new LinkedHashSet<>();
  private final Set<VerdictReason> doubts = new LinkedHashSet<>();
  private final List<Instant> evidence = new ArrayList<>();

  AnswerBuilder(VerdictQuestion question, Instant now) {
    this.question = question;
    this.now = now;
  }

  VerdictQuestion question() {
    return question;
  }

  void fault(VerdictReason reason) {
    faults.add(reason);
  }

  boolean hasFault() {
    return !faults.isEmpty();
  }

  void doubt(VerdictReason reason) {
    doubts.add(reason);
  }

  void evidence(Optional<Instant> checked, VerdictReason ifMissing) {
    // The time comes from another node's clock.
    checked.ifPresentOrElse(at -> evidence.add(at.isAfter(now) ? now : at), () -> doubt(ifMissing));
  }

  /** For a check that repeats, and that has stopped working if its result is old. */
  void recentEvidence(Optional<Instant> checked, VerdictReason ifMissing) {
    evidence(
        checked.filter(at -> at.plus(ToolEvidence.RENEWAL.multipliedBy(3)).isAfter(now)),
        ifMissing);
  }

  VerdictAnswer build() {
    if (hasFault()) {
      return new VerdictAnswer(question, VerdictResult.NO, Optional.empty(), List.copyOf(faults));
    }
    return doubts.isEmpty() && !evidence.isEmpty()
        ? new VerdictAnswer(
            question, VerdictResult.YES, Optional.of(Collections.min(evidence)), List.of())
        : new VerdictAnswer(
            question, VerdictResult.NOT_VERIFIED, Optional.empty(), List.copyOf(doubts));
  }
}
