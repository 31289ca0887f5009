package ha.core.api.view;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.ClusterStatus.Waiting;
import ha.api.MetricFacts;
import ha.api.NodeStatus.LinkStatus;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.controller.plan.PlanInputs;
import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.LeaderView;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.event.NodeEvents;
import ha.model.event.NodeEvents.NodePoweredOn;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state from which API responses are built.
 *
 * @param leading present on the leader only
 * @param own this node's own report
 * @param links by node, as this node sees them
 * @param programs the daemons of this node and of the reachable nodes
 * @param format the cluster format ({@code ha.membership.agreement.Build})
 * @param counts the counters since this daemon started
 * @param unrecorded what this node has observed without a leader and could not write to the log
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
    MetricFacts.Counts counts,
    List<LedgerEntry> unrecorded,
    Set<NodeName> poweringOn,
    List<ResourceId> intactVolumes) {
  /** The attribute with a node's installed version, set if it differs from the running one. */
  public static final String INSTALLED = "#installed";

  /**
   * A node's daemon.
   *
   * @param version empty if the daemon is too old to report it
   * @param incompatibility why it cannot work with this one; empty if it can
   * @param slowWitness whether it is a witness that does not store the log in time
   */
  public record Program(String version, Optional<String> incompatibility, boolean slowWitness) {}

  /** On the leader, the reports of all members. On other nodes, only the local report. */
  public SortedMap<NodeName, NodeReport> reports() {
    return leading.map(LeaderView::members).orElseGet(() -> new TreeMap<>(Map.of(self, own)));
  }

  public LinkDiagnosis diagnosis() {
    return new LinkDiagnosis(links);
  }

  /** A node's membership state, as far as this node knows. */
  public Standing standing(NodeName name) {
    NodeFact fact = record.node(name);
    if (leading.isPresent() && leading.get().members().containsKey(name)) {
      return leading.get().members().get(name).leaving() ? Standing.LEAVING : Standing.MEMBER;
    }
    if (leading.isPresent() && fact.standing() == Standing.MEMBER) {
      return leading.get().waitingFor().contains(name) ? Standing.UNSEEN : Standing.LOST;
    }
    if (DaemonAbsence.isOverdue(record, name, at)) {
      return Standing.LOST;
    }
    boolean unheard =
        leader.isEmpty() && quorum.waiting().map(w -> w.nodes().contains(name)).orElse(false);
    return unheard && fact.standing() == Standing.MEMBER ? Standing.LOST : fact.standing();
  }

  /** Whether the node was powered on after a fence, and has not rejoined yet. */
  public boolean isBooting(NodeName name) {
    return standing(name) == Standing.FENCED
        && record.history().reversed().stream()
            .filter(event -> event.node().equals(Optional.of(name)))
            .filter(
                event -> event.is(NodePoweredOn.class) || event.is(NodeEvents.FenceConfirmed.class))
            .findFirst()
            .filter(event -> event.is(NodePoweredOn.class))
            .isPresent();
  }

  /** The revision of the active configuration; 0 if there is none. */
  public long revision() {
    return record.revision().map(Revision::number).orElse(0L);
  }

  /** The active configuration. Refuses the request unless this node is the leader. */
  public Definitions requireLeader() throws Refusal {
    return definitions.filter(_ -> leading.isPresent()).orElseThrow(this::noLeader);
  }

  public Refusal noLeader() {
    if (leader.isPresent()) {
      return new Refusal(
          RequestError.LEADER_CHANGED,
          "the leader changed to " + leader.get() + " during the request",
          Fix.advice("retry the command"));
    }
    List<Fix> fixes = quorum.waiting().map(Waiting::fixes).orElse(List.of(Fix.hactl("status")));
    return new Refusal(
        RequestError.NO_LEADER,
        "the cluster has no leader: " + quorum.reason(),
        fixes.toArray(Fix[]::new));
  }

  /** The leader's current plan inputs. */
  public PlanInputs planInputs(Definitions defined) {
    return PlanInputs.of(defined, record, leading.orElseThrow(), at);
  }

  /** Whether an override or the configuration puts the whole cluster in maintenance mode. */
  public boolean inMaintenance(Definitions defined) {
    return record.inMaintenance(defined);
  }

  /** Whether the node or the cluster is in maintenance mode, which also prevents fencing. */
  public boolean isHandsOff(NodeName node, Definitions defined) {
    return inMaintenance(defined) || record.maintenance(node).isPresent();
  }

  public boolean isToBeFenced(NodeName node) {
    return record.override("fence/" + node).isPresent();
  }

  /** A request to fence the node's current incarnation. It expires if not fulfilled in time. */
  public OperatorOverride fence(NodeName node, FenceMode mode) {
    return new OperatorOverride.FenceWanted(
        node,
        Optional.of(record.node(node).incarnation()),
        mode,
        Optional.of(at.plus(OperatorOverride.FenceWanted.DEADLINE)));
  }

  public Plan plan() {
    return leading.map(LeaderView::plan).orElse(Plan.EMPTY);
  }

  /** Whether this node is the leader and no action is planned or in progress. */
  public boolean isSettled() {
    return leading.map(LeaderView::settled).orElse(false);
  }

  /** Without a leader, the recorded shutdown may be the one before the last boot. */
  public boolean isShuttingDown() {
    return leading.isPresent() && OperatorOverride.ClusterShutdown.in(record).isPresent();
  }
}
