package ha.core.api.view;

import ha.api.NodeStatus.KeyOwner;
import ha.api.NodeStatus.LinkState;
import ha.api.NodeStatus.LinkStatus;
import ha.api.NodeStatus.OneWay;
import ha.api.NodeStatus.OtherKey;
import ha.api.StatusProblem;
import ha.core.api.view.LinkProblems.DuplicateNode;
import ha.core.api.view.LinkProblems.LinkDown;
import ha.core.api.view.LinkProblems.LinkMtuTooSmall;
import ha.core.api.view.LinkProblems.LinkOneWay;
import ha.core.api.view.LinkProblems.LinkPacketLoss;
import ha.core.api.view.LinkProblems.NodeImpersonated;
import ha.core.api.view.LinkProblems.NodeKeyMismatch;
import ha.core.api.view.LinkProblems.NodeKeyMissing;
import ha.core.api.view.LinkProblems.NodeUnreachableOneWay;
import ha.core.api.view.LinkProblems.OwnKeyRejected;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Place;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Interprets the state of this node's links: which links are faulty, and which nodes run although
 * they are unreachable. A node whose packets arrive is powered on, whatever else is known.
 *
 * @param links by node
 */
public record LinkDiagnosis(SortedMap<NodeName, List<LinkStatus>> links) {
  public LinkDiagnosis {
    links = FixedMap.copyOf(links);
  }

  private List<LinkStatus> of(NodeName node) {
    return links.getOrDefault(node, List.of());
  }

  /** Whether packets of the node's daemon arrive and ours reach it, so that it certainly runs. */
  public boolean isRunning(NodeName node) {
    return of(node).stream().anyMatch(link -> link.state() == LinkState.UP);
  }

  /** Why a running node and this one cannot communicate; empty if they can or nothing arrives. */
  public Optional<ProblemKind> obstacle(NodeName node) {
    return ownKeyRejected(node)
        .or(() ->
            direction(node)
                .map(way ->
                    new NodeUnreachableOneWay(node, way == OneWay.ONLY_FROM_IT, port(node))));
  }

  /** The text of {@link #obstacle}. */
  public Optional<String> oneWay(NodeName node) {
    return obstacle(node).map(ProblemKind::text);
  }

  /** The suggested fixes for {@link #obstacle}. */
  public List<Fix> fixes(NodeName node) {
    return obstacle(node).map(kind -> kind.message().fixes()).orElse(List.of());
  }

  private Optional<OtherKey> otherKey(NodeName node) {
    return of(node).stream().flatMap(link -> link.otherKey().stream()).findFirst();
  }

  private Optional<ProblemKind> ownKeyRejected(NodeName node) {
    return otherKey(node)
        .filter(key -> key.owner() == KeyOwner.THIS_NODE)
        .map(key -> problem(node, key));
  }

  private static ProblemKind problem(NodeName node, OtherKey other) {
    return switch (other.owner()) {
      case THIS_NODE -> new OwnKeyRejected(node, other.at(), other.key().orElse("KEY"));
      case IMPOSTOR -> new NodeImpersonated(node, other.at());
      case THAT_NODE ->
          other.key().isPresent()
              ? new NodeKeyMismatch(node, other.at(), other.key().orElseThrow())
              : new NodeKeyMissing(node, other.at());
    };
  }

  /** Present if no link is up and all one-way links work in the same direction. */
  private Optional<OneWay> direction(NodeName node) {
    List<LinkStatus> all = of(node);
    boolean up = all.stream().anyMatch(link -> link.state() == LinkState.UP);
    List<OneWay> ways = all.stream().flatMap(link -> link.oneWay().stream()).distinct().toList();
    return !up && ways.size() == 1 ? Optional.of(ways.getFirst()) : Optional.empty();
  }

  /** The node's configured port. Empty if there is no link to it. */
  public Optional<Integer> port(NodeName node) {
    return of(node).stream().flatMap(link -> link.port().stream()).findFirst();
  }

  /** For the log: the faults of links that are not simply down, by the name of the link. */
  public SortedMap<String, String> troubles() {
    TreeMap<String, String> troubles = new TreeMap<>();
    links.forEach((node, all) ->
        all.forEach(link ->
            ownKeyRejected(node)
                .or(() -> fault(node, link))
                .map(problem -> problem.text() + "; " + Fix.text(problem.message().fixes()))
                .ifPresent(text -> troubles.put(down(node, link).linkName(), text))));
    return troubles;
  }

  private static LinkDown down(NodeName node, LinkStatus link) {
    return new LinkDown(node, link.number(), link.address());
  }

  private static Optional<ProblemKind> fault(NodeName node, LinkStatus link) {
    int number = link.number();
    String address = link.address();
    return link.oneWay()
        .<ProblemKind>map(
            way -> new LinkOneWay(node, number, address, way == OneWay.ONLY_FROM_IT, link.port()))
        .or(() -> link.longestPacket().map(max -> new LinkMtuTooSmall(node, number, address, max)))
        .or(() -> link.lostPercent().map(lost -> new LinkPacketLoss(node, number, address, lost)));
  }

  /** The same answer, but advice to treat a running node as off is replaced by the real fix. */
  public Answer withoutLivingOff(Answer answer) {
    List<Place> places =
        answer.places().stream()
            .map(p -> new Place(p.name(), p.verdict(), withoutLivingOff(p.causes())))
            .toList();
    return new Answer(
        answer.subject(),
        answer.mood(),
        answer.headline(),
        withoutLivingOff(answer.causes()),
        places);
  }

  private List<Cause> withoutLivingOff(List<Cause> causes) {
    return causes.stream()
        .map(c ->
            new Cause(c.text(), c.position(), c.remedies().stream().map(this::orWayOut).toList()))
        .toList();
  }

  private Remedy orWayOut(Remedy remedy) {
    return remedy
        .ifDown()
        .flatMap(this::obstacle)
        .map(problem ->
            Remedy.act(Fix.text(problem.message().fixes()) + " (" + problem.text() + ")"))
        .orElse(remedy);
  }

  public List<StatusProblem> problems() {
    List<StatusProblem> found = new ArrayList<>();
    links.values().stream()
        .flatMap(List::stream)
        .flatMap(link -> link.duplicate().stream())
        .distinct()
        .forEach(
            node -> found.add(StatusProblem.of(Severity.ERROR, node, new DuplicateNode(node))));
    links.forEach((node, all) -> {
      Optional<ProblemKind> ofNode =
          otherKey(node).map(key -> problem(node, key)).or(() -> obstacle(node));
      if (ofNode.isPresent()) {
        found.add(StatusProblem.of(Severity.ERROR, node, ofNode.get()));
      } else {
        all.stream()
            .flatMap(link -> problem(node, link).stream())
            .forEach(kind -> found.add(StatusProblem.of(Severity.WARNING, node, kind)));
      }
    });
    return found;
  }

  /** The links of a node that is offline are down as expected. */
  private Optional<ProblemKind> problem(NodeName node, LinkStatus link) {
    Optional<ProblemKind> fault = fault(node, link);
    if (link.state() != LinkState.DOWN || link.oneWay().isPresent()) {
      return fault;
    }
    return isRunning(node) || fault.isPresent() ? Optional.of(down(node, link)) : Optional.empty();
  }
}
