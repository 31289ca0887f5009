package ha.simulation;

import ha.model.plan.Plan;
import ha.model.plan.PlanText;
import java.util.List;

/** A short description of a plan, for a violation message. */
final class PlanWords {
  private static final int MAX_LISTED = 12;

  private PlanWords() {}

  static String of(Plan plan) {
    List<String> words = plan.actions().stream().map(PlanText::action).toList();
    int more = words.size() - MAX_LISTED;
    return more <= 0 ? words.toString() : words.subList(0, MAX_LISTED) + " and " + more + " more";
  }
}
