package ha.daemon.alert;

import ha.api.ClusterStatus.DownService;
import ha.api.FailoverReadiness;
import ha.api.StatusProblem;
import ha.core.api.status.AlertFailures;
import ha.core.api.status.StatusBuilder;
import ha.core.api.view.ApiView;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The cluster at one moment, as far as alerts depend on it.
 *
 * @param others the other reachable nodes
 * @param first whether this is the first reachable node by name, with witnesses sorted last
 * @param problems those of the status; empty if another node is the leader
 * @param down the services that are down; empty if another node is the leader
 */
record AlertView(
    MonoTime now,
    Instant at,
    NodeName self,
    Term term,
    Optional<NodeName> leader,
    boolean settled,
    List<NodeName> others,
    boolean first,
    List<StatusProblem> problems,
    List<DownService> down) {

  /** While {@code checkPending}, an open alert of the failover check must not count as resolved. */
  static AlertView of(
      ApiView api, Optional<FailoverReadiness> failover, boolean checkPending, MonoTime now) {
    Set<NodeName> witnesses = api.definitions().map(Definitions::witnesses).orElse(Set.of());
    List<NodeName> missing = api.quorum().waiting().map(w -> w.nodes()).orElse(List.of());
    List<NodeName> heard =
        api.programs().keySet().stream()
            .filter(node -> !missing.contains(node))
            .sorted(Comparator.comparing(witnesses::contains))
            .toList();
    boolean follows = api.leader().filter(node -> !node.equals(api.self())).isPresent();
    StatusBuilder status = new StatusBuilder(api);
    List<StatusProblem> problems = follows ? List.of() : status.problems();
    return new AlertView(
        now,
        api.at(),
        api.self(),
        api.term(),
        api.leader(),
        api.isSettled() && !checkPending,
        heard.stream().filter(node -> !node.equals(api.self())).toList(),
        heard.getFirst().equals(api.self()),
        Stream.concat(
                problems.stream(),
                failover.stream().flatMap(f -> FailoverAtRisk.of(api, f).stream()))
            .toList(),
        follows ? List.of() : status.down(problems));
  }

  /** The view after this daemon has left the cluster. */
  AlertView later(MonoTime then, Instant wall) {
    return new AlertView(
        then, wall, self, term, Optional.empty(), false, List.of(), true, List.of(), List.of());
  }

  boolean leads() {
    return leader.equals(Optional.of(self));
  }

  /** The view for one recipient, without the problem that this recipient is unreachable. */
  AlertView by(String recipient) {
    List<StatusProblem> rest =
        problems.stream().filter(p -> !AlertFailures.isOf(recipient, p)).toList();
    return new AlertView(now, at, self, term, leader, settled, others, first, rest, down);
  }
}
