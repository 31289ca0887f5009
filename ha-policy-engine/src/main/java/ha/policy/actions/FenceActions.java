package ha.policy.actions;

import ha.model.plan.FencingProblems.FenceObstacle;
import ha.model.plan.FencingProblems.FencingPostponed;
import ha.model.plan.FencingProblems.NodeCannotBeFenced;
import ha.model.plan.FencingProblems.NodeMustBeFenced;
import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.Meaning.Unavailable.Because;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.plan.Reason;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Node;
import ha.policy.facts.RemoteFailures;
import ha.policy.facts.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Phase: fences unclean nodes and releases nodes that are shutting down. */
public final class FenceActions {
  private final ActionGraph graph;

  private FenceActions(ActionGraph graph) {
    this.graph = graph;
  }

  public static void create(ActionGraph graph) {
    FenceActions fencing = new FenceActions(graph);
    List<Action> fences = new ArrayList<>();
    List<Action> releases = new ArrayList<>();
    for (Node node : graph.facts.nodes) {
      if (node.kind == Node.Kind.GUEST) {
        continue;
      }
      if (node.unclean) {
        if (graph.facts.options.maintenance()) {
          fencing.rests(node);
        } else if (graph.facts.canFence(node)) {
          fences.add(fencing.fence(node));
        } else {
          fencing.cannotFence(node);
        }
      } else if (node.online && node.shutdown && !node.remote()) {
        releases.add(fencing.release(node));
      }
    }
    if (!graph.facts.options.maintenance()) {
      fencing.guests(fences);
    }
    fencing.oneAfterAnother(fences);
    fencing.leaderLeavesLast(releases, fences);
  }

  private void guests(List<Action> fences) {
    for (Node node : graph.facts.nodes) {
      if (node.kind == Node.Kind.GUEST && node.doubtful && graph.facts.canFence(node)) {
        Action fence = GuestFencing.fence(graph, node);
        GuestFencing.withHost(graph, node, fence, fences);
        whatWaits(node, fence);
      }
    }
  }

  private Action fence(Node node) {
    FenceMode mode = graph.facts.options.fenceMode();
    String name = mode == FenceMode.OFF ? "off" : "reboot";
    Action fence = graph.make(Action.Kind.FENCE, null, name, Duration.ZERO, node);
    fence.fenceMode = mode;
    Unavailable why = node.mustBeFenced();
    fence.require(Reason.of("fencing", why));
    whatWaits(node, fence);
    forgottenAfter(fence, node);
    graph.facts.warn(null, node, new NodeMustBeFenced(node.name, why.detail(), node.lost));
    return fence;
  }

  /** Clears a connection's failures only after fencing, because that permits a reconnect. */
  private void forgottenAfter(Action fence, Node node) {
    node
        .connection
        .filter(connection -> RemoteFailures.reconnects(graph.facts, connection))
        .stream()
        .flatMap(connection -> graph.actions(connection).stream())
        .filter(action -> action.kind == Action.Kind.CLEAR_FAILURES)
        .forEach(clear -> graph.order(fence, clear));
  }

  private void whatWaits(Node node, Action fence) {
    for (Resource r : graph.facts.primitives) {
      implied(r, node, fence);
      startsWait(r, node, fence);
    }
  }

  /** Fencing a node implies the stops and demotions on it. */
  private void implied(Resource r, Node node, Action fence) {
    boolean failedHere = node.online && r.failed && r.active.contains(node);
    boolean waits = failedHere || r.needsFencing();
    for (String operation : List.of("stop", "demote")) {
      for (Action action : graph.actions(r, operation)) {
        if (action.node == node) {
          action.pseudo = true;
          if (r.managed) {
            action.runnable = true;
          }
          if (waits) {
            graph.actions(r, operation).forEach(elsewhere -> graph.order(fence, elsewhere));
            Resource whole = r.top();
            if (!whole.isPrimitive() && operation.equals("stop")) {
              graph.order(fence, graph.milestone(whole, "stop"));
            }
          }
        }
      }
    }
  }

  private void startsWait(Resource r, Node node, Action fence) {
    for (Action start : graph.actions(r)) {
      boolean begins =
          start.interval.isZero()
              && start.node != null
              && (start.operation.equals("start") || start.operation.equals("promote"));
      if (!begins) {
        continue;
      }
      boolean unsure =
          start.operation.equals("start")
              && r.requires == Resource.Requires.QUORUM
              && !r.known.contains(node);
      if (start.needsFencing || unsure) {
        graph.order(fence, start, Flag.NEEDS_FIRST);
      }
    }
  }

  /** Maintenance mode permits no actions, so fencing is postponed until it ends. */
  private void rests(Node node) {
    String cause = node.mustBeFenced().detail();
    graph.facts.warn(null, node, new FencingPostponed(node.name, cause, node.lost));
  }

  private void cannotFence(Node node) {
    FenceObstacle why =
        !graph.facts.options.fencing()
            ? FenceObstacle.FENCING_DISABLED
            : !graph.facts.haveFenceDevice ? FenceObstacle.NO_DEVICE : FenceObstacle.NO_QUORUM;
    String cause = node.mustBeFenced().detail();
    graph.facts.error(null, node, new NodeCannotBeFenced(node.name, cause, node.lost, why));
    Unavailable unfenced = new Unavailable(node.name, Because.CANNOT_BE_FENCED, why.text());
    Reason obstacle = Reason.of("fencing", unfenced);
    if (node.online) {
      return;
    }
    for (Resource r : graph.facts.primitives) {
      boolean mayBeThere =
          r.requires != Resource.Requires.NOTHING
              && !r.isFenceDevice()
              && (r.active.contains(node) || !r.known.contains(node))
              && !aliveElsewhere(r, node);
      if (mayBeThere && !(node.unseen && r.isActive())) {
        graph.actions(r, "start").forEach(start -> start.forbid(obstacle));
      }
    }
    List<Node> lost =
        graph.facts.nodes.stream()
            .filter(n -> n.unclean && !n.online && !graph.facts.canFence(n))
            .toList();
    LostInstances.keepTheirPlace(graph, lost, obstacle);
  }

  /** An anonymous clone instance is independent of the instances on other nodes. */
  private static boolean aliveElsewhere(Resource r, Node node) {
    return (r.inAnonymousClone() && !r.active.contains(node))
        || (!r.active.isEmpty() && !r.active.contains(node));
  }

  private Action release(Node node) {
    Action release = graph.make(Action.Kind.RELEASE, null, "do_shutdown", Duration.ZERO, node);
    release.require(Reason.of("leave", "node " + node + " is shutting down"));
    for (Resource r : graph.facts.all) {
      for (Action stop : graph.actions(r, "stop")) {
        if (stop.node == node && !r.maintenance && (r.managed || r.blocked)) {
          graph.order(stop, release, Flag.NEEDS_FIRST);
        }
      }
    }
    return release;
  }

  private void leaderLeavesLast(List<Action> releases, List<Action> fences) {
    for (Action last : releases) {
      if (leads(last)) {
        releases.forEach(other -> graph.order(other, last));
        fences.forEach(fence -> graph.order(fence, last));
      }
    }
  }

  /** Whether the action targets the leader, which is fenced last. */
  private static boolean leads(Action fence) {
    return fence.node != null && "true".equals(fence.node.attributes.get("#is_dc"));
  }

  private void oneAfterAnother(List<Action> fences) {
    List<Action> ordered = new ArrayList<>(fences);
    ordered.sort((a, b) -> Boolean.compare(leads(a), leads(b)));
    for (int i = 1; i < ordered.size(); i++) {
      Action last = ordered.get(ordered.size() - 1);
      if (!graph.facts.options.concurrentFencing()) {
        graph.order(ordered.get(i - 1), ordered.get(i));
      } else if (leads(last) && ordered.get(i - 1) != last) {
        graph.order(ordered.get(i - 1), last);
      }
    }
  }
}
