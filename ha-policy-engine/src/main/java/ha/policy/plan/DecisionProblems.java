package ha.policy.plan;

import ha.model.Role;
import ha.model.Score;
import ha.model.message.Fix;
import ha.model.plan.Decision;
import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.Meaning.Unavailable.Because;
import ha.model.plan.NodeVerdict;
import ha.model.plan.PlacementProblems.Exclusion;
import ha.model.plan.PlacementProblems.NoEligibleNode;
import ha.model.plan.PlacementProblems.ResourceActionBlocked;
import ha.model.plan.PlacementProblems.ResourceCannotStart;
import ha.model.plan.PlacementProblems.WaitsFor;
import ha.model.plan.Reason;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Resource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reports a problem for each decision that is blocked or leaves a wanted resource stopped. */
final class DecisionProblems {
  private DecisionProblems() {}

  static void find(ActionGraph graph, Resource r, Decision decision) {
    boolean wanted = !r.targetRole.equals(Optional.of(Role.STOPPED)) && !r.orphan;
    if ((r.blocked && !r.managed) || r.held != null) {
      return; // Already reported when it was blocked.
    }
    if (decision.blocked()) {
      graph.facts.error(
          r,
          null,
          new ResourceActionBlocked(
              r.id,
              verb(decision.kind()),
              decision.to().or(decision::from),
              decision.reasons().getFirst().text(),
              waitsFor(decision),
              r.blocked ? Fix.hactl("cleanup", r.base()) : fix(decision)));
      return;
    }
    boolean down =
        decision.kind() == Decision.Kind.STOP || decision.kind() == Decision.Kind.REMAIN_STOPPED;
    boolean spare = r.cloneOf().isPresent();
    if (!down || !wanted || spare || graph.facts.options.stopAll() || !r.managed) {
      return;
    }
    if (graph.assigned(r) == null) {
      List<Exclusion> exclusions =
          decision.nodes().stream().map(DecisionProblems::exclusion).toList();
      WaitsFor waitsFor =
          exclusions.stream().anyMatch(e -> isJoining(e.reason()))
              ? WaitsFor.JOINING
              : WaitsFor.NOTHING;
      graph.facts.warn(r, null, new NoEligibleNode(r.id, exclusions, waitsFor, fix(decision)));
    } else {
      String reason = decision.reasons().getFirst().text();
      graph.facts.warn(
          r, null, new ResourceCannotStart(r.id, reason, waitsFor(decision), fix(decision)));
    }
  }

  private static String verb(Decision.Kind kind) {
    return switch (kind) {
      case START -> "start";
      case STOP -> "stop";
      case PROMOTE -> "be promoted";
      case DEMOTE -> "be demoted";
      case RESTART, RECOVER, RE_PROMOTE -> "restart";
      case MOVE, MIGRATE -> "move";
      case RELOAD -> "reload";
      case STAY, REMAIN_STOPPED -> "stay";
    };
  }

  private static WaitsFor waitsFor(Decision decision) {
    return switch (decision.reasons().getFirst().rule()) {
      case "quorum" -> WaitsFor.QUORUM;
      case "order" -> WaitsFor.DEPENDENCY;
      case "fencing" -> WaitsFor.FENCING;
      case "joining" -> WaitsFor.JOINING;
      default -> WaitsFor.NOTHING;
    };
  }

  private static boolean isJoining(Reason reason) {
    return reason.meaning() instanceof Unavailable node && node.because() == Because.JOINING;
  }

  private static Fix fix(Decision decision) {
    for (NodeVerdict verdict : decision.nodes()) {
      for (Reason reason : verdict.contributions()) {
        Optional<Fix> fix = bans(reason) ? lift(reason, decision) : Optional.empty();
        if (fix.isPresent()) {
          return fix.get();
        }
      }
    }
    return Fix.hactl("explain", decision.base());
  }

  /** The command that lifts a ban, if there is one. */
  private static Optional<Fix> lift(Reason ban, Decision decision) {
    return switch (ban.rule()) {
      case "failures", "failed-stop", "hard-error", "fatal-error", "on-fail" ->
          Optional.of(Fix.hactl("cleanup", decision.base()));
      case "node" ->
          ban.meaning() instanceof Unavailable node ? endOverride(node) : Optional.empty();
      default -> Optional.empty();
    };
  }

  private static Optional<Fix> endOverride(Unavailable node) {
    if (node.because() == Because.STANDBY) {
      return Optional.of(Fix.hactl("unstandby", node.node()));
    }
    return node.because() == Because.MAINTENANCE
        ? Optional.of(Fix.hactl("maintenance", "off", node.node()))
        : Optional.empty();
  }

  private static boolean bans(Reason reason) {
    return reason.score().map(Score::isMinusInfinite).orElse(false);
  }

  /** The first ban of the node, or else its lowest score. */
  private static Exclusion exclusion(NodeVerdict verdict) {
    Reason deciding =
        verdict.contributions().stream()
            .filter(DecisionProblems::bans)
            .findFirst()
            .or(() ->
                verdict.contributions().stream()
                    .min(Comparator.comparing((Reason c) -> c.score().orElse(Score.ZERO))))
            .orElseGet(() -> Reason.of("score", "score " + verdict.score()));
    return new Exclusion(verdict.node(), deciding);
  }
}
