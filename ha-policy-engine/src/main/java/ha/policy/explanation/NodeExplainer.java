package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Assessment;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Place;
import ha.model.plan.Answer.Verdict;
import ha.model.plan.Decision;
import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.Meaning.Unavailable.Because;
import ha.model.plan.PlannedAction.Fence;
import ha.model.plan.Reason;
import ha.model.snapshot.Standing;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains the state of nodes. */
final class NodeExplainer {
  private final PlanFacts known;
  private final NodeStateExplainer states;
  private final ResourceExplainer resources;

  NodeExplainer(PlanFacts known, ResourceExplainer resources) {
    this.known = known;
    this.states = new NodeStateExplainer(known);
    this.resources = resources;
  }

  /** The node's state, its cause, and its effect on each resource. */
  Answer of(NodeName node) {
    Optional<Unavailable> obstacle = obstacle(node);
    List<Cause> causes = obstacle.map(states::cause).stream().toList();
    return new Answer(
        node.value(),
        assessment(node, obstacle.isPresent()),
        node + " " + headline(node, obstacle),
        causes,
        places(node, obstacle.isPresent()));
  }

  /** Why the node is unavailable. The scheduler records the same reason for every resource. */
  private Optional<Unavailable> obstacle(NodeName node) {
    Stream<Reason> verdicts =
        known.plan.decisions().stream()
            .flatMap(d -> PlanFacts.contributions(d, node))
            .filter(c -> c.rule().equals("node"));
    return Stream.concat(verdicts, known.fence(node).map(Fence::reason).stream())
        .map(Reason::meaning)
        .filter(Unavailable.class::isInstance)
        .map(Unavailable.class::cast)
        .findFirst()
        .or(() ->
            known.standing(node) == Standing.MEMBER
                ? Optional.empty()
                : Optional.of(new Unavailable(node, Because.NO_MEMBER)));
  }

  private String headline(NodeName node, Optional<Unavailable> obstacle) {
    if (known.fence(node).isPresent()) {
      return "is about to be fenced";
    }
    boolean unsure = obstacle.filter(Unavailable::requiresFencing).isPresent();
    return switch (known.standing(node)) {
      case MEMBER ->
          unsure
              ? "must be fenced, but fencing is not possible"
              : obstacle.isPresent() ? "is online, but cannot run resources" : "is online";
      case JOINING -> "is not online yet";
      case LEAVING -> "no longer accepts resources";
      case LEFT, FENCED, UNSEEN -> "is offline";
      case LOST -> "is unreachable and not yet confirmed to be powered off";
    };
  }

  private Assessment assessment(NodeName node, boolean obstacle) {
    boolean works = known.fence(node).isPresent() || known.standing(node) == Standing.JOINING;
    return works ? Assessment.WAITING : obstacle ? Assessment.WRONG : Assessment.FINE;
  }

  private List<Place> places(NodeName node, boolean unavailable) {
    return PlanFacts.alike(known.plan.decisions()).stream()
        .flatMap(
            all -> resources.on(node, all).flatMap(p -> shown(all, p, node, unavailable)).stream())
        .sorted(Comparator.comparing(Place::verdict))
        .toList();
  }

  private Optional<Place> shown(
      List<Decision> all, Place place, NodeName node, boolean unavailable) {
    String name = all.getFirst().base().value();
    return switch (place.verdict()) {
      case HERE -> Optional.of(new Place(name, Verdict.HERE, next(all, node)));
      case NEXT -> Optional.of(new Place(name, Verdict.NEXT, List.of()));
      case NO ->
          unavailable ? Optional.empty() : Optional.of(new Place(name, Verdict.NO, place.causes()));
      case POSSIBLE -> Optional.empty();
    };
  }

  /** The planned changes to the instances on the node. */
  private List<Cause> next(List<Decision> all, NodeName node) {
    return all.stream()
        .filter(d -> d.activeOn().contains(node))
        .filter(d -> d.kind() != Decision.Kind.STAY || d.blocked())
        .map(d -> resources.of(List.of(d)).getFirst())
        .map(a -> Cause.of(a.headline()))
        .toList();
  }
}
