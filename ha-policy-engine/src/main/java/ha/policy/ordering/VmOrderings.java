package ha.policy.ordering;

import ha.model.ResourceId;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.placement.VmHints;
import ha.policy.placement.VmSteps;
import ha.policy.placement.VmSteps.VmStep;
import ha.policy.vms.VmProblem.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Phase: orders the steps of the typed VMs, so that every capacity and rule holds at each step. */
public final class VmOrderings {
  private VmOrderings() {}

  public static void apply(ActionGraph graph) {
    VmSteps vms = graph.places.vmSteps();
    for (VmSteps.Wait wait : vms.waits()) {
      List<Action> firsts =
          wait.arrival()
              ? graph.actions(wait.other().vm(), "start")
              : departure(graph, wait.other());
      graph.order(firsts, entry(graph, wait.entering()));
    }
    List<Action> fences =
        graph.actions().stream().filter(action -> action.kind == Action.Kind.FENCE).toList();
    for (VmStep step : vms.steps()) {
      if (step.displaced()) {
        graph.order(fences, departure(graph, step));
      }
    }
    vms.tight().forEach(node -> afterProbes(graph, node));
  }

  /** A VM that has not been probed may be using the memory. */
  private static void afterProbes(ActionGraph graph, Node node) {
    List<VmStep> steps = graph.places.vmSteps().steps();
    List<Action> probes =
        steps.stream()
            .flatMap(step -> graph.probes(step.vm()).stream())
            .filter(probe -> probe.node == node)
            .toList();
    for (VmStep step : steps) {
      if (step.step() == Step.START && graph.assigned(step.vm()) == node) {
        graph.order(probes, graph.actions(step.vm(), "start"), Flag.GIVES_WAY);
      }
    }
  }

  private static List<Action> departure(ActionGraph graph, VmStep step) {
    return graph.actions(step.vm(), "stop").stream()
        .filter(stop -> stop.node == step.source())
        .toList();
  }

  /**
   * A migration begins with its promotions. A volume must not have two Primaries while it waits.
   */
  private static List<Action> entry(ActionGraph graph, VmStep step) {
    List<Action> actions = new ArrayList<>(graph.actions(step.vm(), "start"));
    if (step.step() == Step.MIGRATE) {
      actions.addAll(graph.actions(step.vm(), "migrate_to"));
      for (Resource volume : step.volumes()) {
        actions.add(graph.milestone(volume, "promote"));
        actions.addAll(graph.actions(volume.primitives(), "promote"));
      }
    }
    return actions;
  }

  /** The steps of the placement that the finished graph does not carry out. */
  public static VmHints impossibleSteps(ActionGraph graph) {
    VmSteps vms = graph.places.vmSteps();
    Set<ResourceId> cold = new HashSet<>();
    Set<ResourceId> postponed = new HashSet<>();
    Set<ResourceId> stuck = new HashSet<>();
    Set<ResourceId> unstartable = new HashSet<>();
    for (VmStep step : vms.steps()) {
      if (step.step() == Step.MIGRATE && !anyPlanned(graph.actions(step.vm(), "migrate_from"))) {
        cold.add(step.vm().id);
        if (restartsReplicaOnTarget(graph, step)) {
          postponed.add(step.vm().id);
        }

      } else if (step.step() == Step.START
          && vms.contested()
          && !anyPlanned(graph.actions(step.vm(), "start"))) {
        unstartable.add(step.vm().id);
      }
    }
    for (VmSteps.Wait wait : vms.waits()) {
      VmStep other = wait.other();
      if (!wait.arrival() && other.step() != Step.MIGRATE && !anyPlanned(departure(graph, other))) {
        stuck.add(other.vm().id);
      }
    }

    return new VmHints(cold, postponed, stuck, unstartable);
  }

  private static boolean restartsReplicaOnTarget(ActionGraph graph, VmStep step) {
    return step.volumes().stream()
        .flatMap(volume -> volume.primitives().stream())
        .flatMap(replica -> graph.actions(replica).stream())
        .filter(action -> action.node == graph.assigned(step.vm()))
        .anyMatch(HandoverOrderings::takesDown);
  }

  private static boolean anyPlanned(List<Action> actions) {
    return actions.stream().anyMatch(Action::planned);
  }
}
