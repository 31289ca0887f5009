package ha.policy.ordering;

import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Resource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Phase: adds orderings after probes. A probe may find a resource that must stop, so actions that
 * wait for its stop also wait for its probe. So do the stops of resources that its start would
 * restart.
 */
public final class ProbeOrderings {
  private static final Flag[] NO_FLAG = {};
  private static final Flag[] GIVES_WAY = {Flag.GIVES_WAY};

  private ProbeOrderings() {}

  public static void apply(ActionGraph graph) {
    for (Resource r : graph.facts.all) {
      List<Action> probes = graph.probes(r);
      if (!probes.isEmpty()) {
        beforeWhatWaitsForStop(graph, r, probes);
        beforeWhatStartRestarts(graph, r, probes);
      }
    }
  }

  private static void beforeWhatWaitsForStop(ActionGraph graph, Resource r, List<Action> probes) {
    Set<Action> waiting = new HashSet<>();
    for (Action stop : graph.actions(r, "stop")) {
      for (Ordering ordering : stop.outgoing) {
        if (ordering.then.resource != r
            && !ordering.has(Flag.UNORDERED)
            && waiting.add(ordering.then)) {
          for (Action probe : probes) {
            if (!startsBefore(ordering.then.resource, probe)) {
              before(graph, probe, ordering.then);
            }
          }
        }
      }
    }
  }

  /**
   * The ordering may be dropped to break a cycle if it delays a stop, demotion or fence. A probe on
   * a remote node needs the connection, so there it is mandatory only for starts.
   */
  private static void before(ActionGraph graph, Action probe, Action then) {
    boolean stop = then.operation.equals("stop") || then.operation.equals("demote");
    boolean across = probe.node != null && probe.node.remote();
    boolean fence = then.kind == Action.Kind.FENCE;
    boolean givesWay = stop || fence || (across && !then.operation.equals("start"));
    graph.order(probe, then, givesWay ? GIVES_WAY : NO_FLAG);
  }

  /**
   * Whether the probe waits for the other resource's start, and so cannot precede its stop. For
   * example, a connection is probed only after its container has restarted.
   */
  private static boolean startsBefore(@Nullable Resource other, Action probe) {
    for (int i = 0; i < probe.incoming.size(); i++) { // avoids an iterator per probe
      Action first = probe.incoming.get(i).first;
      if (other != null && first.resource == other && first.operation.equals("start")) {
        return true;
      }
    }
    return false;
  }

  /** Instances of one clone do not restart each other, but members of a cloned group do. */
  private static boolean together(Resource a, Resource b) {
    return a.equals(b)
        || (a.cloneOf().isPresent()
            && a.cloneOf().equals(b.cloneOf())
            && a.cloneOf().equals(Optional.ofNullable(a.parent)));
  }

  private static void beforeWhatStartRestarts(ActionGraph graph, Resource r, List<Action> probes) {
    Set<Action> seen = new HashSet<>();
    Deque<Action> open = new ArrayDeque<>();
    for (Action probe : probes) {
      for (int i = 0; i < probe.outgoing.size(); i++) { // avoids an iterator per probe
        Action then = probe.outgoing.get(i).then;
        if (then.operation.equals("start") && seen.add(then)) {
          open.add(then);
        }
      }
    }
    Set<Action> stops = new HashSet<>();
    while (!open.isEmpty()) {
      Action start = open.remove();
      Resource other = start.resource;
      if (other != null && other.isPrimitive() && !together(other, r)) {
        String undo =
            switch (start.operation) {
              case "start" -> "stop";
              case "promote" -> "demote";
              default -> "";
            };
        stops.addAll(graph.actions(other, undo));
      }
      for (Ordering ordering : start.outgoing) {
        Action then = ordering.then;
        boolean part =
            other != null
                && !other.isPrimitive()
                && then.resource != null
                && then.resource.parent == other;
        if ((ordering.has(Flag.THEN_TOO) || part) && seen.add(then)) {
          open.add(then);
        }
      }
    }
    for (Action stop : stops.stream().sorted((a, b) -> a.id - b.id).toList()) {
      if (stop.resource != r && !stop.pseudo) {
        probes.forEach(probe -> before(graph, probe, stop));
      }
    }
  }
}
