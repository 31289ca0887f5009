package ha.daemon.api;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.MetricFacts;
import ha.api.NodeStatus.LinkStatus;
import ha.api.StatusProblem;
import ha.daemon.controller.Controller.LeaderView;
import ha.daemon.controller.NodeReport;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All that answers are made from.
 *
 * @param leading present on the leader only
 * @param own what this node reports of itself
 * @param links by node, as this node sees them
 * @param programs the daemons of this node and of those that are heard
 * @param format in which the cluster works ({@code ha.membership.agreement.Build})
 * @param counts since this daemon began
 */
public record ApiView(
    Instant at,
    NodeName self,
    ClusterRecord record,
    Optional<Definitions> definitions,
    Term term,
    Optional<NodeName> leader,
    Optional<LeaderView> leading,
    NodeReport own,
    QuorumStatus quorum,
    SortedMap<NodeName, List<LinkStatus>> links,
    SortedMap<NodeName, Program> programs,
    int format,
    MetricFacts.Counts counts) {
  /** By this attribute a node says which version is installed there, if it runs another one. */
  public static final String INSTALLED = "#installed";

  private static final Duration FENCE_DEADLINE = Duration.ofMinutes(15);

  /**
   * A node's daemon.
   *
   * @param version empty from one that is too old to say it
   * @param quarrel why it cannot work with this one; empty if it can
   */
  public record Program(String version, Optional<String> quarrel) {}

  /** Reports of all members on the leader, of this node alone elsewhere. */
  SortedMap<NodeName, NodeReport> reports() {
    return leading.map(LeaderView::members).orElseGet(this::ownOnly);
  }

  private SortedMap<NodeName, NodeReport> ownOnly() {
    TreeMap<NodeName, NodeReport> only = new TreeMap<>();
    only.put(self, own);
    return only;
  }

  Contacts contacts() {
    return new Contacts(links);
  }

  boolean isToBeFenced(NodeName node) {
    return record.override("fence/" + node).isPresent();
  }

  /** The order to fence a node in its latest life; it lapses if that is not done in time. */
  OperatorOverride fence(NodeName node, FenceMode mode) {
    return new OperatorOverride.FenceWanted(
        node,
        Optional.of(record.node(node).incarnation()),
        mode,
        Optional.of(at.plus(FENCE_DEADLINE)));
  }

  Plan plan() {
    return leading.map(LeaderView::plan).orElse(Plan.EMPTY);
  }

  /** What the status would show as wrong; takes long. */
  public List<StatusProblem> problems() {
    return new StatusBuilder(this).problems();
  }

  /** Whether this node leads, and nothing is under way or to be done. */
  public boolean isSettled() {
    return leading.map(LeaderView::settled).orElse(false);
  }
}
