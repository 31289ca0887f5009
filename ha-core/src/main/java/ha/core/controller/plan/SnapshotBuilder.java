package ha.core.controller.plan;

import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.FailureRules;
import ha.core.controller.state.FenceRequests;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.MemberFacts;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FailureFact;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import ha.model.snapshot.TicketState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Builds the policy engine's snapshot from the cluster state and the members' reports. */
public final class SnapshotBuilder {
  private final Definitions definitions;
  private final ClusterRecord record;
  private final Instant at;
  private final IndexedDefinitions indexed;

  public SnapshotBuilder(Definitions definitions, ClusterRecord record, Instant at) {
    this.definitions = definitions;
    this.record = record;
    this.at = at;
    this.indexed = new IndexedDefinitions(definitions);
  }

  /** The snapshot is quorate, because a leader always has quorum. */
  Snapshot build(SortedMap<NodeName, MemberFacts> members) {
    TreeSet<NodeName> names = new TreeSet<>(definitions.nodes().keySet());
    names.addAll(members.keySet());
    record.nodes().forEach((name, fact) -> addIfUnclean(names, name, fact.standing()));
    TreeMap<NodeName, NodeState> nodes = new TreeMap<>();
    for (NodeName name : names) {
      nodes.put(name, state(name, Optional.ofNullable(members.get(name))));
    }
    return new Snapshot(true, nodes, tickets());
  }

  private SortedMap<String, TicketState> tickets() {
    TreeMap<String, TicketState> tickets = new TreeMap<>();
    for (ClusterRecord.OverrideFact fact : record.overrides()) {
      if (fact.override() instanceof OperatorOverride.Ticket t && t.isActiveAt(at)) {
        tickets.put(
            t.ticket(),
            new TicketState(
                t.ticket(), true, t.standby(), Optional.of(fact.since()), new TreeMap<>()));
      }
    }
    return tickets;
  }

  /** A lost node must still be fenced after it is removed from the configuration. */
  private static void addIfUnclean(Set<NodeName> names, NodeName name, Standing standing) {
    if (standing == Standing.LOST) {
      names.add(name);
    }
  }

  private NodeState state(NodeName name, Optional<MemberFacts> member) {
    Standing standing =
        member
            .map(m -> m.leaving() || isShuttingDown(name) ? Standing.LEAVING : Standing.MEMBER)
            .orElseGet(() -> absent(name));
    return new NodeState(
        name,
        standing,
        attributes(name),
        member.map(m -> history(name, m)).orElse(List.of()),
        failures(name),
        record.override("fence/" + name).filter(o -> !isFulfilled(name, o)).isPresent());
  }

  /** All nodes start leaving in the same plan, or resources would move to the slowest node. */
  private boolean isShuttingDown(NodeName name) {
    return OperatorOverride.ClusterShutdown.in(record).isPresent()
        && !definitions.witnesses().contains(name);
  }

  /** A fence request applies only to the incarnation at the time of the request. */
  private boolean isFulfilled(NodeName name, ClusterRecord.OverrideFact order) {
    return FenceRequests.isFulfilled(record, name, order)
        || FenceRequests.isInterruptedTest(record, order, at);
  }

  /** A node that is recorded as a member but is not in this term is lost. */
  private Standing absent(NodeName name) {
    Standing recorded = record.node(name).standing();
    boolean lost = recorded == Standing.MEMBER || DaemonAbsence.isOverdue(record, name, at);
    return lost ? Standing.LOST : recorded;
  }

  public SortedMap<String, String> attributes(NodeName name) {
    TreeMap<String, String> all = new TreeMap<>();
    if (record.attributes().containsKey(name)) {
      all.putAll(LastingAttributes.plain(record.attributes().get(name)));
    }
    for (ClusterRecord.OverrideFact fact : record.overrides()) {
      if (fact.override().isActiveAt(at)) {
        switch (fact.override()) {
          case OperatorOverride.Standby o when o.node().equals(name) -> all.put("standby", "on");
          case OperatorOverride.NodeMaintenance o when o.node().equals(name) ->
              all.put("maintenance", "true");
          case OperatorOverride ignored -> {}
        }
      }
    }
    return all;
  }

  private List<FailureCount> failures(NodeName name) {
    return record.failures().stream()
        .filter(f -> f.node().equals(name))
        .map(this::failureCount)
        .toList();
  }

  /** A threshold that was set after a crash loop replaces the default immediately. */
  private FailureCount failureCount(FailureFact f) {
    FailureCount count = record.count(f);
    return count.isCrashLoop() && indexed.hasMigrationThreshold(f.resource(), at)
        ? new FailureCount(
            f.resource(), f.operation(), f.interval(), f.count(), f.last(), f.retryAt())
        : count;
  }

  private List<OperationRecord> history(NodeName name, MemberFacts member) {
    List<OperationRecord> all =
        new ArrayList<>(FailureRules.lasting(name, member.history(), indexed, record, at));
    all.addAll(member.history().records());
    all.addAll(pending(member.inFlight()));
    return all;
  }

  /**
   * Omits recurring monitors, which give no information before their first result. Also omits
   * promotions: the scheduler treats a pending one as done and would start its dependents too early
   * (safety rule S7). The plan repeats the promotion and adopts the one in flight.
   */
  private static List<OperationRecord> pending(Collection<InFlight> inFlight) {
    return inFlight.stream()
        .filter(f -> f.interval().isZero() && !f.operation().equals("promote"))
        .map(f ->
            OperationRecord.of(
                    f.action(), Status.PENDING, -1, "", Optional.of(f.since()), Optional.empty())
                .numbered(-1))
        .toList();
  }
}
