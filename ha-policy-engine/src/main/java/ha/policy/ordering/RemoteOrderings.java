package ha.policy.ordering;

import ha.model.Role;
import ha.model.snapshot.Standing;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering.Flag;
import ha.policy.actions.StartActions;
import ha.policy.facts.Node;
import ha.policy.facts.RemoteFailures;
import ha.policy.facts.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Phase: orders actions on a remote or guest node so that they run while its connection is up. If
 * that is impossible, the node must be fenced.
 */
public final class RemoteOrderings {
  private final ActionGraph graph;

  private RemoteOrderings(ActionGraph graph) {
    this.graph = graph;
  }

  /** The availability of a connection during this plan. */
  private enum ConnectionState {
    /** Up, and either stays up or is stopped cleanly. */
    ALIVE,
    /** Temporarily down, because its host is lost or it is moving. */
    RESTING,
    /** Down and about to start, or in an unknown state. */
    UNKNOWN,
    /** Stopped cleanly, and not started again. */
    STOPPED,
    /** Cannot be recovered. */
    FAILED
  }

  public static void apply(ActionGraph graph) {
    RemoteOrderings orderings = new RemoteOrderings(graph);
    orderings.lost();
    graph.facts.all.stream().filter(Resource::isConnection).forEach(orderings::clearedFirst);
    for (Action action : List.copyOf(graph.actions())) {
      Node node = action.node;
      Resource r = action.resource;
      boolean done =
          action.kind == Action.Kind.OPERATION || action.kind == Action.Kind.CLEAR_FAILURES;
      if (r != null && node != null && node.connection.isPresent() && done && !action.pseudo) {
        orderings.across(action, r, node, node.connection.get());
      }
    }
  }

  /** A connection starts only after the planned failure cleanups on all nodes. */
  private void clearedFirst(Resource connection) {
    for (Action clear : List.copyOf(graph.actions(connection))) {
      if (clear.kind == Action.Kind.CLEAR_FAILURES) {
        graph.actions(connection, "start").forEach(start -> graph.order(clear, start));
      }
    }
  }

  /** Fences remote nodes that cannot be probed, because their state is unknown. */
  private void lost() {
    for (Node node : graph.facts.nodes) {
      boolean unknown =
          node.kind == Node.Kind.REMOTE && !node.online && graph.facts.options.probes();
      if (unknown
          && node.connection.isPresent()
          && state(node, node.connection.get()) == ConnectionState.FAILED) {
        graph.facts.mustFence(node, "its connection is lost");
      }
    }
  }

  private void across(Action action, Resource r, Node node, Resource connection) {
    if (action.operation.equals("start") && action.interval.isZero() && action.runnable) {
      leaveLate(r, node, connection);
    }
    if (connection.container.isPresent()) {
      inGuest(action, connection, connection.container.get());
    } else {
      onRemote(action, node, connection);
    }
  }

  /** A resource that moves to the node stops only after any planned start of the connection. */
  private void leaveLate(Resource r, Node node, Resource connection) {
    for (Action stop : graph.actions(r, "stop")) {
      if (stop.node != node) {
        graph.order(StartActions.of(graph, connection), stop);
      }
    }
  }

  private void inGuest(Action action, Resource connection, Resource container) {
    switch (action.operation) {
      case "start", "promote" -> {
        afterStart(container, action, true);
        afterStart(connection, action, false);
      }
      case "stop", "demote" -> {
        if (!container.failed) {
          beforeStop(action, connection);
        }
      }
      default -> afterStart(connection, action, !action.interval.isZero());
    }
  }

  private void onRemote(Action action, Node node, Resource connection) {
    ConnectionState state = state(node, connection);
    switch (action.operation) {
      case "start", "promote" -> afterStart(connection, action, state == ConnectionState.FAILED);
      case "stop" -> stop(action, node, connection, state);
      case "demote" -> {
        if (state == ConnectionState.RESTING || state == ConnectionState.UNKNOWN) {
          afterStart(connection, action, false);
        }
      }
      default -> {
        boolean probe = action.operation.equals("monitor") && action.interval.isZero();
        if (probe && state == ConnectionState.FAILED) {
          graph.facts.mustFence(
              node, "its connection is lost, and the state of its resources is unknown");
        }
        if (action.interval.isZero()
            && state == ConnectionState.STOPPED
            && graph.places.current(connection) != null) {
          beforeStop(action, connection, Flag.NEEDS_FIRST);
        } else {
          afterStart(connection, action, !action.interval.isZero());
        }
      }
    }
  }

  private void stop(Action stop, Node node, Resource connection, ConnectionState state) {
    boolean goesDown = graph.nextRole(connection) == Role.STOPPED;
    if (state == ConnectionState.FAILED) {
      graph.facts.mustFence(
          node, "its connection was lost while resources were active on the node");
    } else if (state == ConnectionState.ALIVE || goesDown) {
      beforeStop(stop, connection);
    } else {
      afterStart(connection, stop, false);
    }
  }

  private ConnectionState state(Node node, Resource connection) {
    @Nullable Node host = graph.places.current(connection);
    boolean goesDown =
        graph.assigned(connection) == null || graph.nextRole(connection) == Role.STOPPED;
    if (goesDown) {
      if (host != null && host.unclean) {
        return ConnectionState.FAILED;
      }
      if (!connection.failed) {
        return ConnectionState.STOPPED;
      }
      boolean triedAgainLater =
          graph.nextRole(connection) == Role.STOPPED
              && RemoteFailures.reconnects(graph.facts, connection)
              && node.standing == Standing.FENCED;
      return triedAgainLater ? ConnectionState.UNKNOWN : ConnectionState.FAILED;
    }
    if (host == null) {
      return ConnectionState.UNKNOWN;
    }
    boolean moving = connection.active.size() > 1 && graph.places.arrivingAt(connection) != null;
    return host.unclean || !host.online || moving ? ConnectionState.RESTING : ConnectionState.ALIVE;
  }

  /**
   * Makes the action depend on the start. If {@code repeatOnStart}, each start repeats the action.
   */
  private void afterStart(Resource connection, Action action, boolean repeatOnStart) {
    Flag[] flags =
        repeatOnStart
            ? new Flag[] {Flag.NEEDS_FIRST, Flag.THEN_TOO}
            : new Flag[] {Flag.NEEDS_FIRST};
    graph.order(
        StartActions.of(graph, connection),
        action,
        connection.id.value(),
        connection.position(),
        flags);
  }

  private void beforeStop(Action action, Resource connection, Flag... flags) {
    for (Action stop : graph.actions(connection, "stop")) {
      graph.order(action, stop, connection.id.value(), connection.position(), flags);
    }
  }
}
