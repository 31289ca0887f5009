package ha.daemon.alert;

import ha.api.StatusProblem;
import ha.daemon.api.AlertFailures;
import ha.daemon.api.ApiView;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The cluster at one moment, as far as alerts depend on it.
 *
 * @param others nodes that can be asked
 * @param first no node that this one hears comes before it in the alphabet, witnesses last
 * @param problems of the status, if this node leads or nobody does
 */
record Sight(
    MonoTime now,
    Instant at,
    NodeName self,
    Term term,
    Optional<NodeName> leader,
    boolean settled,
    List<NodeName> others,
    boolean first,
    List<StatusProblem> problems) {

  static Sight of(ApiView view, MonoTime now) {
    Set<NodeName> witnesses = view.definitions().map(Definitions::witnesses).orElse(Set.of());
    List<NodeName> missing = view.quorum().waiting().map(w -> w.nodes()).orElse(List.of());
    List<NodeName> heard =
        view.programs().keySet().stream()
            .filter(node -> !missing.contains(node))
            .sorted(Comparator.comparing(witnesses::contains))
            .toList();
    boolean follows = view.leader().filter(node -> !node.equals(view.self())).isPresent();
    return new Sight(
        now,
        view.at(),
        view.self(),
        view.term(),
        view.leader(),
        view.isSettled(),
        heard.stream().filter(node -> !node.equals(view.self())).toList(),
        heard.getFirst().equals(view.self()),
        follows ? List.of() : view.problems());
  }

  /** Of a daemon that has left since. */
  Sight later(MonoTime then, Instant wall) {
    return new Sight(then, wall, self, term, Optional.empty(), false, List.of(), true, List.of());
  }

  boolean leads() {
    return leader.equals(Optional.of(self));
  }

  /** The same for a recipient, which need not be told that it cannot be told. */
  Sight by(String recipient) {
    List<StatusProblem> rest =
        problems.stream().filter(p -> !AlertFailures.isOf(recipient, p)).toList();
    return new Sight(now, at, self, term, leader, settled, others, first, rest);
  }
}
