package ha.policy.actions;

import ha.model.Role;
import ha.model.plan.Reason;
import ha.policy.facts.Resource;

/** Provides the start or promote action that dependent resources wait for. */
public final class StartActions {
  private StartActions() {}

  /** The start of a primitive. It is not runnable if the primitive will not run anywhere. */
  public static Action of(ActionGraph graph, Resource primitive) {
    return of(graph, primitive, "start");
  }

  /** Gets or creates the given operation, such as a promotion. */
  public static Action of(ActionGraph graph, Resource primitive, String operation) {
    Action there = graph.action(primitive, operation, null);
    if (there != null) {
      return there;
    }
    Action action = graph.operation(primitive, operation, graph.assigned(primitive));
    Runnability.check(graph, action);
    if (primitive.blocked) {
      action.forbid(primitive.whyBlocked());
    }
    boolean promote = operation.equals("promote");
    if (promote && graph.nextRole(primitive) != Role.PROMOTED) {
      action.forbid(Reason.of("promotion", primitive + " is not going to be promoted"));
    }
    return action;
  }
}
