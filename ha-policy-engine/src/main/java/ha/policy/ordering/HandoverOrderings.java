package ha.policy.ordering;

import ha.model.definition.MigrationVolumes;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Resource;
import ha.policy.placement.Handovers.Handover;
import java.util.List;

/**
 * Phases: orders a volume's role change around the live migration of its VM. The target is
 * promoted, the VM migrates, and then the source is demoted. If the VM does not migrate live after
 * all, the usual order remains, in which the source is demoted first.
 */
public final class HandoverOrderings {
  private HandoverOrderings() {}

  /** The VM cannot migrate if the instance on the target has to restart: its stop comes last. */
  public static void excludeRestarts(ActionGraph graph) {
    boolean changed = false;
    for (Handover handover : graph.places.handovers.all()) {
      if (graph.actions(handover.target()).stream().anyMatch(HandoverOrderings::takesDown)) {
        graph.actions(handover.vm()).forEach(action -> action.migratable = false);
        changed = true;
      }
    }
    if (changed) {
      FlagPropagation.run(graph);
    }
  }

  static boolean takesDown(Action action) {
    return action.required
        && (action.operation.equals("stop") || action.operation.equals("demote"));
  }

  /** Allows the target to be promoted before the source is demoted. */
  public static void apply(ActionGraph graph) {
    for (Handover handover : graph.places.handovers.all()) {
      if (graph.migrating.contains(handover.vm())) {
        waive(graph, handover.volume());
        String source = handover.source().active.getFirst().name.value();
        graph
            .actions(handover.target(), "promote")
            .forEach(promote -> promote.tell(MigrationVolumes.BESIDE_SOURCE, source));
      }
    }
  }

  static boolean happens(ActionGraph graph, Resource clone) {
    return graph
        .places
        .handovers
        .of(clone)
        .filter(h -> graph.migrating.contains(h.vm()))
        .isPresent();
  }

  private static void waive(ActionGraph graph, Resource volume) {
    List<Action> up = List.of(graph.milestone(volume, "start"), graph.milestone(volume, "promote"));
    for (String down : List.of("demoted", "stopped")) {
      List.copyOf(graph.milestone(volume, down).outgoing).stream()
          .filter(ordering -> up.contains(ordering.then))
          .forEach(graph::waive);
    }
  }
}
