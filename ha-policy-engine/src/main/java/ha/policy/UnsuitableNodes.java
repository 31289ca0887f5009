package ha.policy;

import ha.model.NodeName;
import ha.model.Score;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.Decision;
import ha.model.plan.NodeVerdict;
import ha.model.plan.Plan;
import ha.model.plan.Reason;
import ha.model.snapshot.CannotRun;
import ha.model.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Keeps resources away from nodes that reported a missing prerequisite, as long as another node can
 * take them. A report can be wrong or outdated, so it never keeps a resource stopped and never
 * overrules an operator's move.
 */
final class UnsuitableNodes {
  private static final int MAX_ATTEMPTS = 3;

  private UnsuitableNodes() {}

  /**
   * The plan that follows as many reports as possible.
   *
   * @param planner makes the plan in which the given resources are banned from the given nodes
   */
  static Plan avoid(Snapshot snapshot, Function<List<CannotRun>, Plan> planner) {
    Plan plain = planner.apply(List.of());
    List<CannotRun> bans = reports(snapshot);
    for (int attempt = 0; attempt < MAX_ATTEMPTS && !bans.isEmpty(); attempt++) {
      Plan avoiding = planner.apply(bans);
      Set<String> stranded = stranded(plain, avoiding);
      Set<NodeName> missed = missedMoveTargets(plain, avoiding);
      if (stranded.isEmpty() && missed.isEmpty()) {
        return avoiding;
      }
      if (!bans.removeIf(ban -> stranded.contains(ban.resource()) || missed.contains(ban.node()))) {
        break;
      }
    }
    return plain;
  }

  static List<CannotRun> reports(Snapshot snapshot) {
    List<CannotRun> all = new ArrayList<>();
    snapshot.nodes().forEach((node, state) -> all.addAll(CannotRun.in(node, state.attributes())));
    return all;
  }

  /** Resources that get fewer instances because of the bans. */
  private static Set<String> stranded(Plan plain, Plan avoiding) {
    Map<String, Integer> lost = new TreeMap<>();
    plain
        .decisions()
        .forEach(d -> lost.merge(d.base().value(), target(d).isPresent() ? 1 : 0, Integer::sum));
    avoiding
        .decisions()
        .forEach(d -> lost.merge(d.base().value(), target(d).isPresent() ? -1 : 0, Integer::sum));
    lost.values().removeIf(count -> count <= 0);
    return lost.keySet();
  }

  /** The target nodes of operator moves that the bans would prevent. */
  private static Set<NodeName> missedMoveTargets(Plan plain, Plan avoiding) {
    Set<NodeName> missed = new TreeSet<>();
    for (Decision wanted : plain.decisions()) {
      for (NodeVerdict verdict : wanted.nodes()) {
        Optional<NodeName> node = Optional.of(verdict.node());
        if (target(wanted).equals(node)
            && verdict.contributions().stream().anyMatch(UnsuitableNodes::isMoveHere)
            && avoiding.decisions().stream()
                .noneMatch(d -> d.base().equals(wanted.base()) && target(d).equals(node))) {
          missed.add(verdict.node());
        }
      }
    }
    return missed;
  }

  private static boolean isMoveHere(Reason reason) {
    return reason.definition().filter(OperatorOverride.Move::isKey).isPresent()
        && reason.score().equals(Optional.of(Score.INFINITY));
  }

  private static Optional<NodeName> target(Decision decision) {
    boolean stopped =
        decision.kind() == Decision.Kind.STOP || decision.kind() == Decision.Kind.REMAIN_STOPPED;
    return stopped ? Optional.empty() : decision.to().or(decision::from);
  }
}
