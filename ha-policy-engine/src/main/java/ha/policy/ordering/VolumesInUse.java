package ha.policy.ordering;

import ha.model.definition.AgentRef;
import ha.model.plan.Reason;
import ha.model.yaml.check.ResourceDependencies;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Resource;
import java.util.List;

/**
 * Phase: a DRBD volume stays promoted under a running resource that the cluster may not stop. DRBD
 * refuses to demote an open device, and the failed stop would get the node fenced.
 */
public final class VolumesInUse {
  private static final AgentRef DRBD = AgentRef.builtIn("drbd");

  private VolumesInUse() {}

  public static void keep(ActionGraph graph) {
    List<Resource> unmanaged =
        graph.facts.primitives.stream()
            .filter(r -> !r.managed && !r.orphan && r.isActive())
            .toList();
    if (unmanaged.isEmpty()) {
      return;
    }
    List<Resource> volumes =
        graph.facts.primitives.stream()
            .filter(r -> r.managed && !r.orphan && r.agent().equals(DRBD))
            .toList();
    List<Action> demotions =
        graph.actions(volumes, "demote").stream().filter(action -> action.required).toList();
    if (!demotions.isEmpty()) {
      ResourceDependencies dependencies = new ResourceDependencies(graph.facts.definitions);
      demotions.forEach(demote -> keep(graph, demote, unmanaged, dependencies));
      FlagPropagation.run(graph);
    }
  }

  private static void keep(
      ActionGraph graph,
      Action demote,
      List<Resource> unmanaged,
      ResourceDependencies dependencies) {
    Resource volume = demote.resource;
    if (volume == null || demote.node == null || !demote.node.sound()) {
      return;
    }
    for (Resource user : unmanaged) {
      if (user.active.contains(demote.node) && dependencies.dependsOn(user.base(), volume.base())) {
        Reason why =
            Reason.of(
                "order", user.label() + " uses the volume, and is blocked or in maintenance mode");
        demote.forbid(why);
        graph.actions(volume, "stop").forEach(stop -> stop.forbid(why));
        volume.top().primitives().stream()
            .flatMap(replica -> graph.actions(replica).stream())
            .filter(action -> action.kind == Action.Kind.CANCEL)
            .forEach(cancel -> cancel.forbid(why));
        graph.actions(volume.top().primitives(), "promote").stream()
            .filter(promote -> promote.required)
            .forEach(promote -> promote.forbid(why));
      }
    }
  }
}
