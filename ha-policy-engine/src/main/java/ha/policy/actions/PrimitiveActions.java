package ha.policy.actions;

import ha.model.Phrases;
import ha.model.Role;
import ha.model.plan.Decision;
import ha.model.plan.Meaning;
import ha.model.plan.Reason;
import ha.model.plan.ResourceProblems.MultipleActive;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Phase: creates the actions that take each primitive to its planned node and role. */
public final class PrimitiveActions {
  private final ActionGraph graph;
  private final Resource r;
  private final @Nullable Node chosen;
  private final Role next;
  private boolean needStop;
  private boolean needPromote;

  /** True if a multiply active resource keeps running on the chosen node and stops elsewhere. */
  private boolean expected;

  private Reason why = Reason.of("none", "");

  private PrimitiveActions(ActionGraph graph, Resource r) {
    this.graph = graph;
    this.r = r;
    this.chosen = graph.assigned(r);
    this.next = graph.nextRole(r);
  }

  public static void create(ActionGraph graph) {
    for (Resource top : graph.places.resources) {
      for (Resource r : top.primitives()) {
        new PrimitiveActions(graph, r).create();
      }
    }
  }

  private void create() {
    for (Node node : r.dangling) {
      stop(node, true, Reason.of("migration", r + " was migrated away from " + node));
    }
    for (Node node : r.fillerFailedOn) {
      if (!r.active.contains(node)) {
        stop(node, true, Reason.of("container", "a resource inside " + r + " failed on " + node));
      }
    }
    judge();
    bounce();
    change();
    internalOrders();
  }

  private void judge() {
    Node current = r.current();
    boolean migrating = graph.places.arrivingAt(r) != null;
    if (r.managed) {
      Optional.ofNullable(graph.redefinitions.restarts.get(r)).ifPresent(this::need);
    }
    r.restartReason.ifPresent(text -> need(Reason.of("container", text)));
    if (r.partialSent && !migrating) {
      need(Reason.of("migration", "the migration of " + r + " cannot continue"));
    }
    if (r.countsAsActive().size() > 1 && !migrating) {
      expected = r.multipleActive == MultipleActive.STOP_UNEXPECTED && r.active.contains(chosen);
      need(Reason.of("multiple-active", r.label() + " is active on " + Phrases.list(r.active)));
    }
    if (current != null && chosen != null && next.isActive() && !r.active.contains(chosen)) {
      String better =
          graph.places.isMovedByOverride(r, current, chosen)
              ? "an administrator requested a move of " + r.base()
              : chosen + " is a better node for " + r.base() + " than " + current;
      Optional<Reason> leaves = graph.places.whyLeaves(r);
      String text =
          current
              .unavailability()
              .map(Meaning::text)
              .or(() -> leaves.map(Reason::text))
              .orElse(better);
      need(
          leaves
              .filter(each -> each.rule().equals(Decision.DISPLACED))
              .orElse(Reason.of("move", text)));
    } else if (migrating && chosen != current) {
      need(Reason.of("move", "the migration of " + r.base() + " to " + chosen + " continues"));
    } else if (r.failed) {
      if (r.stopNeeded) {
        need(Reason.of("failed", r.base() + " failed" + (current == null ? "" : " on " + current)));
      }
      needPromote = next == Role.PROMOTED;
    } else if (r.blocked) {
      need(Reason.of("blocked", r + " is blocked"));
    }
  }

  private void need(Reason reason) {
    if (!needStop) {
      needStop = true;
      why = reason;
    }
  }

  /** Creates the actions for a restart. They stay optional unless something requires them. */
  private void bounce() {
    if (!r.role.isActive()) {
      return;
    }
    if (r.role == Role.PROMOTED) {
      demote(needStop || needPromote || r.demoteNeeded);
    }
    for (Node node : r.active) {
      if (!expected || node != chosen) {
        stop(node, needStop, why);
      }
    }
    if (!next.isActive() || r.blocked) {
      return;
    }
    Action start = start(needStop);
    start.pseudo = expected;
    if (r.pendingStart != null && r.pendingStart == chosen && start.runnable && r.managed) {
      start.always = true;
      start.reason = Reason.of("pending", r.base() + " is already starting on " + chosen);
    }
    if (r.role == Role.PROMOTED && next == Role.PROMOTED) {
      promote(needStop || needPromote || r.demoteNeeded);
    }
  }

  private void change() {
    Role from = r.role;
    if (from == next) {
      return;
    }
    Reason reason = graph.nextRoleReason(r);
    switch (next) {
      case STOPPED -> goDown(from, reason);
      case STARTED -> {
        if (from.isActive()) { // restart a non-promotable resource found in a promotable role
          goDown(from, reason);
        }
        start(true);
      }
      case UNPROMOTED -> {
        if (!from.isActive()) {
          start(true);
        } else if (from == Role.PROMOTED) {
          demote(true);
        }
      }
      case PROMOTED -> {
        if (!from.isActive()) {
          start(true);
        }
        promote(true);
      }
    }
  }

  /** Demotes the resource if necessary and stops it on all nodes. */
  private void goDown(Role from, Reason reason) {
    if (from == Role.PROMOTED) {
      demote(true);
    }
    for (Node node : r.active) {
      stop(node, true, reason);
    }
  }

  private void stop(Node node, boolean required, Reason reason) {
    Action stop = graph.operation(r, "stop", node);
    Runnability.check(graph, stop);
    if (required) {
      stop.require(reason);
    }
    if (!r.managed) {
      stop.forbid(r.blocked ? r.whyBlocked() : Reason.of("unmanaged", r.base() + " is unmanaged"));
    }
  }

  private Action start(boolean required) {
    Action start = graph.operation(r, "start", chosen);
    Runnability.check(graph, start);
    if (required) {
      start.require(
          r.active.isEmpty()
              ? Reason.of("placement", chosen + " is the best node for " + r.base())
              : why);
    }
    if (!r.managed) {
      leave(start, r.role.isActive());
    }
    return start;
  }

  /** Skips an unmanaged resource's action. Dependents proceed if its state is already reached. */
  private void leave(Action action, boolean achieved) {
    if (achieved && chosen != null && chosen.sound()) {
      action.dropped = true;
    } else {
      action.forbid(Reason.of("unmanaged", r.base() + " is unmanaged"));
    }
  }

  private void promote(boolean required) {
    Action promote = graph.operation(r, "promote", chosen);
    Runnability.check(graph, promote);
    if (!r.managed) {
      leave(promote, r.role == Role.PROMOTED);
    }
    if (required) {
      promote.require(graph.nextRoleReason(r));
    }
  }

  private void demote(boolean required) {
    for (Node node : r.active) {
      Action demote = graph.operation(r, "demote", node);
      Runnability.check(graph, demote);
      if (!r.managed) {
        demote.forbid(Reason.of("unmanaged", r.base() + " is unmanaged"));
      }
      if (required) {
        demote.require(needStop ? why : graph.nextRoleReason(r));
      }
    }
  }

  private void internalOrders() {
    List<Action> starts = graph.actions(r, "start");
    List<Action> stops = graph.actions(r, "stop");
    List<Action> promotes = graph.actions(r, "promote");
    List<Action> demotes = graph.actions(r, "demote");
    for (Action stop : stops) {
      boolean leftover = stop.node != null && !r.active.contains(stop.node);
      if (leftover) {
        graph.order(List.of(stop), starts);
      } else {
        graph.order(List.of(stop), starts, Flag.THEN_TOO, Flag.RESTART);
      }
    }
    graph.order(demotes, stops, Flag.PROMOTED_FIRST_TOO);
    graph.order(starts, promotes, Flag.THEN_TOO, Flag.NEEDS_FIRST);
    graph.order(demotes, promotes, Flag.THEN_TOO);
  }
}
