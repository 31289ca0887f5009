package ha.core.controller.leader;

import ha.core.controller.plan.Transition;
import ha.core.controller.plan.Transition.Progress;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.plan.PlannedAction;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;

/**
 * Remembers delivered pre-notifications whose operation is still waiting, so that a new plan does
 * not repeat them. Otherwise, each plan during a long VM migration would notify all replicas again.
 */
final class PreNotifications {
  /** The recipient and content of a notification. */
  private record Delivered(
      ResourceId resource, NodeName node, SortedMap<String, String> environment) {
    static Delivered of(PlannedAction.Operation notify) {
      return new Delivered(notify.resource(), notify.node(), notify.environment());
    }
  }

  private final Set<Delivered> given = new HashSet<>();

  /** Keeps the pre-notifications of the ending transition whose operations have not finished. */
  void keep(Transition ending) {
    given.clear();
    for (int i = 0; i < ending.plan().actions().size(); i++) {
      if (ending.action(i) instanceof PlannedAction.Operation o
          && announces(o)
          && ending.progress(i) == Progress.DONE
          && !ending.hasEndedAfter(i)) {
        given.add(Delivered.of(o));
      }
    }
  }

  /** Returns true, once, if this notification was already delivered. */
  boolean use(PlannedAction.Operation action) {
    return announces(action) && given.remove(Delivered.of(action));
  }

  private static boolean announces(PlannedAction.Operation action) {
    return "pre".equals(action.environment().get(PlannedAction.Operation.NOTIFY_TYPE));
  }
}
