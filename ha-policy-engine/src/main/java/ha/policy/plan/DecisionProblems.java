package ha.policy.plan;

import ha.model.Role;
import ha.model.Score;
import ha.model.plan.Decision;
import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.NodeVerdict;
import ha.model.plan.Reason;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Resource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns decisions that leave a resource short of its aim into problems with a way out. */
final class DecisionProblems {
  private DecisionProblems() {}

  static void find(ActionGraph graph, Resource r, Decision decision) {
    boolean wanted = !r.targetRole.equals(Optional.of(Role.STOPPED)) && !r.orphan;
    if (r.blocked && !r.managed) {
      return; // told when it was found
    }
    if (decision.blocked()) {
      String text =
          r
              + " should "
              + verb(decision.kind())
              + decision.to().or(decision::from).map(n -> " on " + n).orElse("")
              + " but cannot: "
              + decision.reasons().getFirst().text();
      graph.facts.error(
          r,
          null,
          text,
          next(decision),
          r.blocked ? "hactl cleanup " + r.base() : remedy(decision));
      return;
    }
    boolean down =
        decision.kind() == Decision.Kind.STOP || decision.kind() == Decision.Kind.REMAIN_STOPPED;
    boolean spare = r.cloneOf().isPresent();
    if (!down || !wanted || spare || graph.facts.options.stopAll() || !r.managed) {
      return;
    }
    if (graph.assigned(r) == null) {
      graph.facts.warn(
          r,
          null,
          "no node may run " + r + ": " + obstacles(decision.nodes()),
          "it starts as soon as a node may run it",
          remedy(decision));
    } else {
      graph.facts.warn(
          r,
          null,
          r + " is stopped: " + decision.reasons().getFirst().text(),
          next(decision),
          remedy(decision));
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

  private static String next(Decision decision) {
    return switch (decision.reasons().getFirst().rule()) {
      case "quorum" -> "it starts when this partition has quorum again";
      case "order" -> "it starts when what it waits for runs";
      case "fencing" -> "it starts when the node is confirmed off";
      case "joining" -> "it goes on when the node has joined";
      default -> "";
    };
  }

  private static String remedy(Decision decision) {
    for (NodeVerdict verdict : decision.nodes()) {
      for (Reason reason : verdict.contributions()) {
        boolean bans = reason.score().map(Score::isMinusInfinite).orElse(false);
        if (!bans) {
          continue;
        }
        String command =
            switch (reason.rule()) {
              case "failures", "failed-stop", "hard-error", "fatal-error", "on-fail" ->
                  "hactl cleanup " + decision.base();
              case "node" -> reason.meaning() instanceof Unavailable node ? wakeUp(node) : "";
              default -> "";
            };
        if (!command.isEmpty()) {
          return command;
        }
      }
    }
    return "hactl explain " + decision.base();
  }

  /** Ends what a person ordered; of anything else it says nothing. */
  private static String wakeUp(Unavailable node) {
    return switch (node.because()) {
      case STANDBY -> "hactl unstandby " + node.node();
      case MAINTENANCE -> "hactl maintenance off " + node.node();
      case MUST_BE_FENCED,
          CANNOT_BE_FENCED,
          HOST_CANNOT_BE_FENCED,
          LOST_GUEST,
          NO_MEMBER,
          JOINING,
          LEAVING,
          FAILED ->
          "";
    };
  }

  /** The deciding obstacle of each node, nodes that share one taken together. */
  private static String obstacles(List<NodeVerdict> verdicts) {
    Map<String, String> byText = new LinkedHashMap<>();
    for (NodeVerdict verdict : verdicts) {
      String text =
          verdict.contributions().stream()
              .filter(c -> c.score().map(Score::isMinusInfinite).orElse(false))
              .findFirst()
              .or(() ->
                  verdict.contributions().stream()
                      .min(Comparator.comparing((Reason c) -> c.score().orElse(Score.ZERO))))
              .map(Reason::text)
              .orElse("score " + verdict.score());
      byText.merge(text, verdict.node().value(), (a, b) -> a + ", " + b);
    }
    return byText.entrySet().stream()
        .map(e -> e.getValue() + ": " + e.getKey())
        .collect(Collectors.joining("; "));
  }
}
