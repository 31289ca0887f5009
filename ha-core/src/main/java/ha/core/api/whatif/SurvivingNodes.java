package ha.core.api.whatif;

import ha.api.FenceChecks;
import ha.api.NodeStatus;
import ha.core.api.replica.PeerFencing;
import ha.core.api.status.FenceView;
import ha.core.api.view.ApiView;
import ha.membership.ledger.Electorate;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Predicts whether the remaining members would have quorum and could fence after a failure.
 *
 * @param dead the members that are assumed to fail
 * @param unfenced the failed members that no survivor could fence, with the reasons
 */
public record SurvivingNodes(
    SortedSet<NodeName> dead,
    SortedMap<NodeName, String> unfenced,
    Optional<String> noQuorum,
    boolean ofTwo) {

  /** Requires a view with a leader. */
  public static SurvivingNodes of(ApiView s, Definitions definitions, Collection<NodeName> lost) {
    SortedSet<NodeName> living = new TreeSet<>(s.reports().keySet());
    SortedSet<NodeName> dead = new TreeSet<>(lost);
    dead.retainAll(living);
    living.removeAll(dead);
    PeerFencing options = new PeerFencing(Optional.of(definitions), s.record(), s.at());
    boolean suspended = s.quorum().suspendsTieBreaker();
    Electorate electorate = Electorate.of(definitions).voting(suspended);
    boolean ofTwo = dead.stream().anyMatch(node -> electorate.otherOfTwo(node).isPresent());
    SortedMap<NodeName, String> unfenced = new TreeMap<>();
    for (NodeName node : dead) {
      // If a majority remains and fencing is not allowed, the plan determines the outcome.
      Optional<String> why =
          options.refusal().isPresent()
              ? options.refusal().filter(_ -> ofTwo)
              : obstacle(new FenceView(s, definitions), node, living, suspended);
      why.filter(_ -> !electorate.isWitness(node))
          .ifPresent(text -> unfenced.put(node, node + " cannot be fenced: " + text));
    }
    return new SurvivingNodes(dead, unfenced, noQuorum(electorate, living, dead, unfenced), ofTwo);
  }

  private static Optional<String> noQuorum(
      Electorate electorate,
      SortedSet<NodeName> living,
      SortedSet<NodeName> dead,
      Map<NodeName, String> unfenced) {
    Function<NodeName, Optional<String>> notAlone =
        node -> electorate.otherOfTwo(node).map(unfenced::get);
    if (dead.isEmpty()) {
      return Optional.empty(); // The current leader continues, even with forced quorum.
    } else if (living.stream().allMatch(electorate::isWitness)) {
      return Optional.of("none of the remaining nodes can run resources");
    } else if (electorate.hasQuorum(living, node -> notAlone.apply(node).isEmpty())) {
      return Optional.empty();
    }
    String votes =
        electorate.votesOf(living) + " of " + electorate.votesOf(electorate.voters()) + " votes";
    return living.stream()
        .flatMap(node -> notAlone.apply(node).stream())
        .findFirst()
        .or(() -> Optional.of("only " + votes + " are left"));
  }

  /** A device that has not been checked yet is assumed to work. A suspended one is not used. */
  private static Optional<String> obstacle(
      FenceView view, NodeName node, SortedSet<NodeName> living, boolean suspended) {
    Map<List<Object>, Optional<String>> ways = new LinkedHashMap<>();
    for (FenceChecks.Check check : view.checks(node).checks()) {
      if (living.contains(check.by())) {
        Optional<String> fault =
            view.diskFault(check.device(), check.by(), node)
                .or(() -> fault(check, suspended))
                .map(why -> check.device() + ": " + why);
        ways.merge(List.of(check.by(), check.level()), fault, (a, b) -> a.or(() -> b));
      }
    }
    return ways.isEmpty()
        ? Optional.of("it has no fence device")
        : ways.values().stream().min(Comparator.comparing(Optional::isPresent)).orElseThrow();
  }

  private static Optional<String> fault(FenceChecks.Check check, boolean suspended) {
    return suspended && DeviceTrait.SELF_FENCING.appliesTo(check.agent())
        ? Optional.of("the tie-breaker is suspended")
        : Optional.of(check.detail()).filter(_ -> check.state() == NodeStatus.CheckState.FAILED);
  }
}
