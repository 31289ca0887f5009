package ha.policy.actions;

import ha.model.history.InstanceHistory;
import ha.model.plan.Reason;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.List;

/** Phases: applies changed parameters with a reload, unless the resource restarts anyway. */
public final class Reloads {
  /** The operation by which an agent applies changed parameters. */
  public static final String RELOAD = InstanceHistory.RELOAD;

  private Reloads() {}

  public static void create(ActionGraph graph) {
    for (Resource r : graph.facts.all) {
      Reason why = graph.redefinitions.reloads.get(r);
      Node node = graph.places.current(r);
      boolean able = r.managed && !r.failed && node != null && r.pendingStart == null;
      if (why != null && able) {
        graph.operation(r, RELOAD, node).require(why);
      }
    }
  }

  /** Orders a reload after probes and before recurring monitors. */
  public static void order(ActionGraph graph) {
    for (Resource r : graph.facts.all) {
      for (Action reload : graph.actions(r, RELOAD)) {
        for (Action monitor : graph.actions(r)) {
          if (!monitor.interval.isZero() && monitor.kind == Action.Kind.OPERATION) {
            graph.order(reload, monitor);
          } else if (monitor.operation.equals("monitor")) {
            graph.order(monitor, reload);
          }
        }
      }
    }
  }

  /** Drops the reload of a resource that will be stopped or demoted. */
  public static void drop(ActionGraph graph) {
    for (Resource r : graph.facts.all) {
      for (Action reload : graph.actions(r, RELOAD)) {
        reload.dropped =
            List.of("stop", "demote").stream()
                .flatMap(operation -> graph.actions(r, operation).stream())
                .anyMatch(action -> action.required);
      }
    }
  }
}
