package ha.core.controller.plan;

import ha.core.controller.state.FormerConfigurations;
import ha.core.controller.state.LeaderView;
import ha.core.controller.state.MemberFacts;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.PlacementMode;
import ha.model.plan.Plan;
import ha.model.snapshot.Snapshot;
import ha.model.vm.VmOperation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The inputs of a plan. They are immutable, so any thread can compute the plan.
 *
 * @param definitions the configuration with the overrides applied
 */
public record PlanInputs(Definitions definitions, Snapshot snapshot, Instant at) {

  /** The inputs that the leader would use for this state and configuration, without witnesses. */
  public static PlanInputs of(
      Definitions definitions, ClusterRecord record, LeaderView leading, Instant at) {
    SortedMap<NodeName, MemberFacts> members = new TreeMap<>();
    leading.members().forEach((node, report) -> members.put(node, MemberFacts.of(report)));
    PlanInputs all =
        of(definitions, record, members, record.operations(), Optional.empty(), at)
            .withFormer(leading.former(), record);
    return new PlanInputs(
        all.definitions.withoutWitnesses(), all.snapshot.without(all.definitions.witnesses()), at);
  }

  /**
   * The leader's inputs.
   *
   * @param without an override to omit, to test whether it has any effect
   */
  public static PlanInputs of(
      Definitions definitions,
      ClusterRecord record,
      SortedMap<NodeName, MemberFacts> members,
      List<VmOperation> operations,
      Optional<OverrideFact> without,
      Instant at) {
    List<OverrideFact> orders =
        EffectiveConfig.overrides(definitions, record).stream()
            .filter(order -> !without.equals(Optional.of(order)))
            .toList();
    Definitions overlaid =
        StorageGuard.apply(
            UnfinishedVms.apply(
                EffectiveConfig.apply(PlacementMode.of(record).addTo(definitions), orders, at),
                record,
                members.values().stream().flatMap(member -> member.history().active().stream())),
            record,
            members);
    Snapshot snapshot = new SnapshotBuilder(overlaid, record, at).build(members);
    List<VmOperation> all = new ArrayList<>(operations);
    for (OverrideFact fact : orders) {
      if (fact.override() instanceof OperatorOverride.Move move && move.evacuates()) {
        all.add(new VmOperation.VmEvacuation(move.resource(), move.to().orElseThrow()));
      }
    }
    return new PlanInputs(overlaid, snapshot.withOperations(all), at);
  }

  /** Adds the former definitions of removed resources; see {@link FormerConfigurations#addTo}. */
  public PlanInputs withFormer(FormerConfigurations former, ClusterRecord record) {
    return new PlanInputs(definitions, former.addTo(snapshot, definitions, record.revisions()), at);
  }

  /** Computes the plan. The result is the same on every node. */
  public Plan decide(Decider decider) {
    return EvacuationGuard.plan(
        definitions, snapshot.operations(), d -> decider.decide(d, snapshot, at));
  }

  /**
   * The inputs that nodes use when the no-quorum policy applies. Empty if the policy leaves the
   * resources unchanged.
   *
   * @param all the configuration, including witnesses
   */
  public Optional<PlanInputs> withoutQuorum(Definitions all) {
    if (!NoQuorumPolicy.releasesResources(all)) {
      return Optional.empty();
    }
    boolean stopsAll = !NoQuorumPolicy.onlyDemotes(all);
    return Optional.of(
        new PlanInputs(
            NoQuorumPolicy.withoutQuorum(definitions, stopsAll),
            new Snapshot(
                stopsAll,
                snapshot.nodes(),
                snapshot.tickets(),
                snapshot.formerConfigurations(),
                List.of()),
            at));
  }
}
