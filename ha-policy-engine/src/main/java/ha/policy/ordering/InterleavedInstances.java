package ha.policy.ordering;

import ha.model.definition.SourcePosition;
import ha.model.plan.Meaning.Awaits;
import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.ArrayList;
import java.util.List;

/**
 * Stops instances of interleaved clones that have no partner instance on their node. This cascades
 * to the instances that depend on them.
 */
final class InterleavedInstances {
  private final ActionGraph graph;
  private final List<Need> needs = new ArrayList<>();

  InterleavedInstances(ActionGraph graph) {
    this.graph = graph;
  }

  private record Need(
      Resource first, Resource then, String action, String order, SourcePosition position) {}

  /** Each instance of {@code then} needs one of {@code first} on its node. */
  void need(Resource first, Resource then, String action, String order, SourcePosition position) {
    needs.add(new Need(first, then, action, order, position));
  }

  /** Repeats until every remaining instance has a partner. */
  void settle() {
    boolean more = true;
    while (more) {
      more = false;
      for (Need need : needs) {
        for (Resource instance : need.then().copies()) {
          Node place = graph.placeOf(instance);
          if (place != null
              && need.first().copies().stream().noneMatch(c -> graph.placeOf(c) == place)) {
            stop(instance, need, place);
            more = true;
          }
        }
      }
    }
  }

  private void stop(Resource instance, Need need, Node place) {
    String text = "order " + need.order() + ": no instance of " + need.first();
    Awaits meaning = new Awaits(need.first().id, text + " will run on " + place);
    Reason why = Reason.of("order", meaning).by(need.order(), need.position());
    for (Resource part : instance.primitives()) {
      for (Action action : graph.actions(part, need.action())) {
        action.forbid(why);
      }
      graph.withdraw(part, why);
    }
  }
}
