package ha.policy.ordering;

import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Resource;

/**
 * Phase: a start that is under way requires nothing, for that would restart what stands on it. Who
 * waits for its group or clone still has to wait, and to be told of it.
 */
public final class PendingStarts {
  private PendingStarts() {}

  /** Makes the points that groups and clones pass with such a start a part of the plan. */
  public static void mark(ActionGraph graph) {
    for (Resource r : graph.facts.all) {
      if (r.pendingStart != null
          && graph.actions(r, "start").stream().anyMatch(PendingStarts::only)) {
        for (Resource whole = r.parent; whole != null; whole = whole.parent) {
          graph.milestone(whole, "start").always = true;
          graph.end(whole, "start").always = true;
        }
      }
    }
  }

  private static boolean only(Action start) {
    return start.planned() && !start.required;
  }
}
