package ha.policy.ordering;

import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Resource;

/**
 * Phase: handles pending starts. They are not marked as required, because that would restart their
 * dependents. Actions that wait for the group or clone must still wait and be notified.
 */
public final class PendingStarts {
  private PendingStarts() {}

  /** Adds the start milestones of the enclosing groups and clones to the plan. */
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
