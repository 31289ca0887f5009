package ha.policy.actions;

import ha.model.Role;
import ha.model.plan.Reason;
import ha.policy.facts.Resource;

/** The action that others wait for when they wait for a resource. */
public final class Starts {
  private Starts() {}

  /** The start of a primitive; an impossible one if it will not run anywhere. */
  public static Action of(ActionGraph graph, Resource primitive) {
    return of(graph, primitive, "start");
  }

  /** The same for promotions. */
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
