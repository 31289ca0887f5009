package ha.policy.actions;

import ha.model.plan.Reason;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.DecisionFacts;
import ha.policy.facts.FailCounts;
import ha.policy.facts.Node;
import ha.policy.facts.OutdatedFailures;
import ha.policy.facts.Resource;
import ha.policy.facts.Retries;
import java.time.Duration;

/**
 * Phase: deletes expired failures, the history of orphans, and the history of resources whose agent
 * has changed.
 */
public final class HistoryCleanup {
  private HistoryCleanup() {}

  /** Deletes the entries that earlier stages marked as obsolete. */
  public static void outdated(ActionGraph graph) {
    graph.facts.obsolete.forEach(known -> forget(graph, known));
    graph.places.obsolete.forEach(known -> forget(graph, known));
    OutdatedFailures.ofConnections(graph.facts, graph::hostOf)
        .forEach(known -> forget(graph, known));
  }

  private static void forget(ActionGraph graph, DecisionFacts.Obsolete known) {
    if (known.failuresOnly()) {
      clear(graph, known.resource(), known.node(), known.why());
    } else {
      forget(graph, known.resource(), known.node(), known.why());
    }
  }

  public static void create(ActionGraph graph) {
    for (Resource r : graph.facts.primitives) {
      for (Node node : graph.facts.nodes) {
        if (node.sound()) {
          failures(graph, r, node);
        }
      }
    }
    for (DecisionFacts.History history : graph.facts.histories) {
      forgetForeign(graph, history);
    }
  }

  private static void failures(ActionGraph graph, Resource r, Node node) {
    boolean gone = isGone(r) && !FailCounts.failures(r, node).isEmpty();
    boolean expired =
        FailCounts.expired(graph.facts, r, node)
            && FailCounts.recorded(graph.facts, r, node) > 0
            && FailCounts.oldHistory(graph.facts, r, node);
    boolean over = Retries.hasSucceeded(graph.facts, r, node);
    if (!gone && !expired && !over) {
      return;
    }
    if ((!r.unique && r.instance > 0) || !managed(graph, r, node)) {
      return;
    }
    String why =
        gone
            ? r + " was removed from the configuration"
            : over
                ? r.base() + " is running again on " + node + " after a retry"
                : "the failures of " + r.base() + " on " + node + " have expired";
    Action clear = clear(graph, r, node, Reason.of("failures", why));
    if (gone) {
      graph.actions(r, "stop").forEach(stop -> graph.order(clear, stop));
    }
  }

  /** For an anonymous clone, checks the instance that is in the node's history. */
  private static boolean managed(ActionGraph graph, Resource r, Node node) {
    return graph.facts.histories.stream()
        .filter(history -> history.node() == node && history.resource().base().equals(r.base()))
        .findFirst()
        .map(history -> history.resource().managed)
        .orElse(r.managed);
  }

  /** Whether the resource is no longer configured. A clone with zero instances still is. */
  private static boolean isGone(Resource r) {
    return r.removedFrom.isPresent() || (r.orphan && !r.inAnonymousClone());
  }

  private static void forgetForeign(ActionGraph graph, DecisionFacts.History history) {
    Resource r = definedFor(history.resource());
    Node node = history.node();
    boolean reached = node.availableFor(r) || node.maintenance;
    if (!reached || !r.managed || r.failed) {
      return;
    }
    if (isGone(r)) {
      forget(graph, r, node, Reason.of("orphan", r + " was removed from the configuration"));
    } else if (!history.agent().equals(r.agent())) {
      Reason why =
          Reason.of(
              "agent",
              "the agent of "
                  + r
                  + " on "
                  + node
                  + " changed from "
                  + history.agent()
                  + " to "
                  + r.agent());
      Action stop = graph.action(r, "stop", node);
      if (stop != null && r.active.contains(node)) {
        stop.require(why);
      }
      forget(graph, r, node, why);
    }
  }

  /** Clears the fail count because the configuration of the failed operation has changed. */
  public static void changed(ActionGraph graph, Resource r, Node node) {
    if (r.managed && FailCounts.effective(graph.facts, r, node) > 0) {
      clear(graph, r, node, OutdatedFailures.why(r));
    }
  }

  private static Action clear(ActionGraph graph, Resource r, Node node, Reason why) {
    for (Action action : graph.actions(r)) {
      if (action.kind == Action.Kind.CLEAR_FAILURES && action.node == node) {
        return action;
      }
    }
    Action clear = graph.make(Action.Kind.CLEAR_FAILURES, r, "clear_failures", Duration.ZERO, node);
    clear.require(why);
    return clear;
  }

  /** Maps a surplus instance of an anonymous clone to the first regular instance. */
  private static Resource definedFor(Resource r) {
    return !r.orphan
        ? r
        : r.cloneOf().filter(clone -> !clone.unique).stream()
            .flatMap(clone -> clone.primitives().stream())
            .filter(p -> !p.orphan && p.definition.id().equals(r.definition.id()))
            .findFirst()
            .orElse(r);
  }

  private static void forget(ActionGraph graph, Resource r, Node node, Reason why) {
    Action forget = graph.make(Action.Kind.FORGET, r, "forget", Duration.ZERO, node);
    forget.require(why);
    for (Action stop : graph.actions(r, "stop")) {
      if (stop.node == node) {
        graph.order(stop, forget, Flag.NEEDS_FIRST_DONE);
      } else {
        graph.order(stop, forget);
      }
    }
    graph.actions(r, "start").forEach(start -> graph.order(forget, start));
  }
}
