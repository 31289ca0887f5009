package ha.policy.ordering;

import ha.model.ResourceId;
import ha.model.Role;
import ha.model.plan.Meaning.Awaits;
import ha.model.plan.Meaning.Sentence;
import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Milestones;
import ha.policy.actions.Ordering;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Resource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Propagates action flags along the orderings until nothing changes. This terminates because
 * changes are monotonic: an action can only become required, unrunnable or unmigratable.
 */
public final class FlagPropagation {
  private final ArrayDeque<Action> open = new ArrayDeque<>();
  private final boolean[] queued;
  private final ActionGraph graph;

  private FlagPropagation(ActionGraph graph) {
    this.graph = graph;
    queued = new boolean[graph.actions().size()];
    graph.actions().forEach(this::enqueue);
  }

  public static void run(ActionGraph graph) {
    FlagPropagation propagation = new FlagPropagation(graph);
    for (Action next = propagation.open.poll(); next != null; next = propagation.open.poll()) {
      propagation.queued[next.id] = false;
      propagation.apply(next.incoming);
      propagation.apply(next.outgoing);
      propagation.wholes(next);
    }
  }

  private void apply(List<Ordering> orderings) {
    for (int i = 0; i < orderings.size(); i++) { // hot path: avoids an iterator
      apply(orderings.get(i));
    }
  }

  private void enqueue(Action action) {
    if (!queued[action.id]) {
      queued[action.id] = true;
      open.add(action);
    }
  }

  private void apply(Ordering ordering) {
    Action first = ordering.first;
    Action then = ordering.then;
    if (first.dropped || then.dropped) {
      return;
    }
    for (Flag flag : ordering.flags) {
      switch (flag) {
        case THEN_TOO -> {
          if (first.required && !first.migratable) {
            require(then, ordering, first);
          }
        }
        case FIRST_TOO -> {
          if (then.required) {
            if (!movesLive(then)) {
              require(first, ordering, then);
            }
            if (!goesAway(then, first)) {
              unmigratable(first, then);
            }
          }
        }
        case FIRST_NOT_LIVE -> {
          if (then.required && !goesAway(then, first)) {
            unmigratable(first, then);
          }
        }
        case PROMOTED_FIRST_TOO -> {
          Resource r = then.resource;
          if (then.required && r != null && r.role == Role.PROMOTED) {
            require(first, ordering, then);
          }
        }
        case NEEDS_FIRST -> {
          if (!first.runnable) {
            forbid(then, ordering, first);
          }
        }
        case NEEDS_FIRST_DONE -> {
          if (first.required && !first.runnable) {
            forbid(then, ordering, first);
          }
        }
        case NEEDS_FIRST_ONCE -> {
          if (!first.runnable && !achieved(then)) {
            forbid(then, ordering, first);
          }
        }
        case NEEDS_SOME -> needsSome(ordering, then);
        case RESTART -> restart(ordering, first, then);
        case UNORDERED, GIVES_WAY -> {}
      }
    }
  }

  /**
   * A dependent of a group can migrate live only if all members can. A dependent of a clone can
   * migrate live only if no instance restarts.
   */
  private void wholes(Action stop) {
    Resource r = stop.resource;
    if (r == null || !stop.required || !stop.operation.equals("stop") || !r.isPrimitive()) {
      return;
    }
    boolean restarts =
        graph.actions(r, "start").stream()
            .anyMatch(start -> start.required && start.node == stop.node);
    for (Resource whole = r.parent; whole != null; whole = whole.parent) {
      if (whole.isGroup() ? !stop.migratable : restarts) {
        for (String name : Milestones.OF_STOP) {
          @Nullable Action milestone = graph.action(whole, name, null);
          if (milestone != null && milestone.migratable) {
            milestone.migratable = false;
            enqueue(milestone);
          }
        }
      }
    }
  }

  /**
   * A clone instance that stops without restarting does not prevent a dependent's live migration.
   * Neither does a demotion, unless another instance is promoted afterward.
   */
  private boolean goesAway(Action down, Action before) {
    Resource r = down.resource;
    Resource other = before.resource;
    if (r == null || other == null) {
      return false;
    }
    Optional<Resource> clone = r.isClone() ? Optional.of(r) : r.cloneOf();
    if (clone.isEmpty() || clone.equals(other.cloneOf())) {
      return false;
    }
    return switch (down.operation) {
      case "stop" -> !r.isClone() && !isRequired(r, "start");
      case "demote" ->
          graph.places.handovers.of(clone.get()).filter(h -> h.vm() == other).isPresent()
              || clone.get().primitives().stream().noneMatch(copy -> isRequired(copy, "promote"));
      default -> false;
    };
  }

  private boolean isRequired(Resource r, String operation) {
    return graph.actions(r, operation).stream().anyMatch(action -> action.required);
  }

  /** A live migration does not affect dependent resources. */
  private static boolean movesLive(Action stop) {
    return stop.migratable && stop.resource != null && stop.resource.isPrimitive();
  }

  private static boolean achieved(Action action) {
    Resource r = action.resource;
    return r != null
        && !action.required
        && switch (action.operation) {
          case "start" -> r.currentRole().isActive();
          case "stop" -> !r.currentRole().isActive();
          case "promote" -> r.currentRole() == Role.PROMOTED;
          default -> false;
        };
  }

  private void needsSome(Ordering ordering, Action then) {
    int possible = 0;
    for (Ordering other : then.incoming) {
      if (other.has(Flag.NEEDS_SOME) && other.first.runnable) {
        possible++;
      }
    }
    if (possible < Math.max(1, then.requiredRunnable)) {
      forbid(then, ordering, ordering.first);
    }
  }

  private void restart(Ordering ordering, Action stop, Action start) {
    Resource r = start.resource;
    if (r == null) {
      return;
    }
    if (start.required) {
      require(stop, ordering, start);
      unmigratable(stop, start);
      unmigratable(start, stop);
    } else if (!start.runnable && r.managed) {
      if (!stop.required) {
        Reason why = start.obstacle;
        stop.require(why == null ? Reason.of("unrunnable", r.label() + " can no longer run") : why);
        enqueue(stop);
      }
      if (stop.migratable) {
        stop.migratable = false;
        enqueue(stop);
      }
    }
    if (stop.required) {
      require(start, ordering, stop);
      if (!stop.runnable) {
        forbid(start, ordering, stop);
      }
    }
  }

  private void require(Action action, Ordering ordering, Action because) {
    if (!action.required) {
      Reason reason =
          ordering.definition.isEmpty() && because.reason != null
              ? because.reason
              : reason(ordering, idOf(because), because.describe() + " is required");
      action.require(reason);
      enqueue(action);
      if (action.resource != null && action.operation.equals("start")) {
        graph.actions(action.resource, "stop").forEach(this::enqueue);
      }
    }
  }

  private void forbid(Action action, Ordering ordering, Action because) {
    if (action.runnable) {
      action.forbid(
          ordering.definition.isEmpty() && because.obstacle != null
              ? because.obstacle
              : impossible(ordering, because));
      enqueue(action);
    }
  }

  private static Reason impossible(Ordering ordering, Action because) {
    String why = because.obstacle == null ? "" : ": " + because.obstacle.text();
    return reason(
        ordering, awaited(ordering, because), because.describe() + " is not possible" + why);
  }

  /** An action that is tied to a real stop or start cannot be part of a live migration. */
  private void unmigratable(Action action, Action because) {
    if (action.migratable && !because.migratable) {
      action.migratable = false;
      enqueue(action);
    }
  }

  /** The resource at the root of a chain of blocked actions that one definition orders. */
  private static @Nullable ResourceId awaited(Ordering ordering, Action because) {
    Reason obstacle = because.obstacle;
    return obstacle != null
            && obstacle.meaning() instanceof Awaits first
            && obstacle.definition().equals(Optional.of(ordering.definition))
        ? first.other()
        : idOf(because);
  }

  private static @Nullable ResourceId idOf(Action action) {
    return action.resource == null ? null : action.resource.id;
  }

  private static Reason reason(Ordering ordering, @Nullable ResourceId other, String text) {
    if (ordering.definition.isEmpty()) {
      return Reason.of("order", text);
    }
    String named =
        (ordering.has(Flag.UNORDERED) ? "colocation " : "order ")
            + ordering.definition
            + ": "
            + text;
    return Reason.of("order", other == null ? new Sentence(named) : new Awaits(other, named))
        .by(ordering.definition, ordering.position);
  }
}
