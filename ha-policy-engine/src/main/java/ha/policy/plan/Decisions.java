package ha.policy.plan;

import ha.model.NodeName;
import ha.model.Role;
import ha.model.plan.Decision;
import ha.model.plan.Decision.Kind;
import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Reloads;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Summarizes the planned change of each instance as a decision with reasons. */
final class Decisions {
  private final ActionGraph graph;
  private final NodeVerdicts verdicts;
  private final Resource r;
  private final Role from;
  private final Role to;
  private final @Nullable Node current;
  private final @Nullable Node next;
  private final @Nullable Action start;
  private final @Nullable Action stop;
  private final @Nullable Action promote;
  private final @Nullable Action demote;

  private Decisions(ActionGraph graph, Resource r, NodeVerdicts verdicts) {
    this.graph = graph;
    this.verdicts = verdicts;
    this.r = r;
    this.from = r.role;
    this.to = graph.nextRole(r);
    this.current = graph.places.current(r);
    this.next = graph.assigned(r);
    this.start = graph.action(r, "start", next);
    this.stop = graph.action(r, "stop", current);
    this.promote = graph.action(r, "promote", next);
    this.demote = graph.action(r, "demote", current);
  }

  /** The verdict on one primitive. */
  private record Verdict(Kind kind, boolean blocked, @Nullable Action because) {}

  static Decision of(ActionGraph graph, Resource r, NodeVerdicts verdicts) {
    return new Decisions(graph, r, verdicts).decide();
  }

  private Decision decide() {
    Verdict verdict = verdict();
    List<Reason> reasons = new ArrayList<>();
    Action because = verdict.because();
    if (because != null) {
      if (!because.runnable) {
        add(reasons, because.obstacle);
      }
      add(reasons, because.reason);
    }
    add(reasons, graph.nextRoleReason(r));
    boolean goes = verdict.kind() == Kind.STOP || verdict.kind() == Kind.REMAIN_STOPPED;
    return new Decision(
        r.id,
        r.base(),
        verdict.kind(),
        Optional.ofNullable(current).map(n -> n.name),
        goes ? Optional.empty() : Optional.ofNullable(next).map(n -> n.name),
        names(r.active),
        verdict.blocked(),
        reasons,
        verdicts.of(r));
  }

  /** Adds a reason unless one with the same text is present. */
  private static void add(List<Reason> reasons, @Nullable Reason reason) {
    if (reason == null) {
      return;
    }
    for (Reason given : reasons) {
      if (given.text().equals(reason.text())) {
        return;
      }
    }
    reasons.add(reason);
  }

  private static List<NodeName> names(List<Node> nodes) {
    List<NodeName> names = new ArrayList<>(nodes.size());
    for (Node node : nodes) {
      names.add(node.name);
    }
    return names;
  }

  private Verdict verdict() {
    if (!r.managed) {
      boolean stuck = r.held != null && !r.held.rule().equals(Decision.AWAITS_MIGRATION);
      return new Verdict(
          from.isActive() ? Kind.STAY : Kind.REMAIN_STOPPED, r.blocked || stuck, null);
    }
    if (!from.isActive() && !to.isActive()) {
      return new Verdict(Kind.REMAIN_STOPPED, false, start);
    }
    if (!from.isActive()) {
      boolean blocked = start == null || !start.planned();
      return to == Role.PROMOTED && promote != null
          ? new Verdict(Kind.PROMOTE, blocked || !promote.planned(), blocked ? start : promote)
          : new Verdict(Kind.START, blocked, start);
    }
    if (!to.isActive() || next == null) {
      boolean blocked = stop != null && !stop.planned();
      return new Verdict(Kind.STOP, blocked, stop);
    }
    Action migrate = graph.action(r, "migrate_from", next);
    if (migrate != null && migrate.planned()) {
      return new Verdict(Kind.MIGRATE, false, migrate);
    }
    boolean moving = current != next;
    if (start != null && start.required && !start.runnable) {
      return new Verdict(Kind.STOP, stop != null && !stop.planned(), start);
    }
    if (start != null && start.required) {
      Kind kind = r.failed && r.stopNeeded ? Kind.RECOVER : moving ? Kind.MOVE : Kind.RESTART;
      return new Verdict(kind, !start.planned(), start);
    }
    return inPlace();
  }

  private Verdict inPlace() {
    Action reload = graph.action(r, Reloads.RELOAD, current);
    if (reload != null && reload.planned() && from == to) {
      return new Verdict(Kind.RELOAD, false, reload);
    }
    boolean down = demote != null && demote.required;
    if (from == Role.PROMOTED && to == Role.PROMOTED) {
      return promote != null && promote.required && down
          ? new Verdict(Kind.RE_PROMOTE, !promote.planned(), promote)
          : new Verdict(Kind.STAY, false, null);
    }
    if (from == Role.PROMOTED) {
      return new Verdict(Kind.DEMOTE, demote == null || !demote.planned(), demote);
    }
    if (to == Role.PROMOTED) {
      return new Verdict(Kind.PROMOTE, promote == null || !promote.planned(), promote);
    }
    return new Verdict(Kind.STAY, false, null);
  }
}
