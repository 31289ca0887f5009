package ha.api;

import ha.model.plan.Answer;
import ha.model.plan.Decision;
import java.time.Instant;
import java.util.List;

/**
 * Explains the state of a resource or node with the reasons that the scheduler recorded.
 *
 * @param subject the name in the request
 * @param at the time of the decision (UTC)
 * @param revision the configuration revision used for the decision
 * @param answers the human-readable explanation of each matching resource, or of the node
 * @param decisions the decision and all scores for each instance; empty for a node
 * @param lately the subject's recent events, oldest first
 */
public record Explanation(
    String subject,
    Instant at,
    long revision,
    List<Answer> answers,
    List<Decision> decisions,
    List<Event> lately) {
  public Explanation {
    answers = List.copyOf(answers);
    decisions = List.copyOf(decisions);
    lately = List.copyOf(lately);
  }

  /**
   * A past event.
   *
   * @param text describes the event and its cause
   */
  public record Event(Instant at, String text) {}
}
