package ha.policy;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.PlacementMode;
import ha.model.plan.Plan;
import ha.model.snapshot.CannotRun;
import ha.model.snapshot.Snapshot;
import ha.model.vm.VmOperation.VmMigration;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.BundleActions;
import ha.policy.actions.CollectiveActions;
import ha.policy.actions.FenceActions;
import ha.policy.actions.HistoryCleanup;
import ha.policy.actions.ParameterChanges;
import ha.policy.actions.PrimitiveActions;
import ha.policy.actions.Probes;
import ha.policy.actions.RecurringActions;
import ha.policy.actions.Reloads;
import ha.policy.actions.Unfencing;
import ha.policy.facts.DecisionFacts;
import ha.policy.facts.DefinedResources;
import ha.policy.facts.HistoryReader;
import ha.policy.facts.LostTickets;
import ha.policy.facts.NodeStateReader;
import ha.policy.facts.OrphanDefinitions;
import ha.policy.facts.RecordedOperations;
import ha.policy.facts.SecondCopies;
import ha.policy.ordering.ColocationOrderings;
import ha.policy.ordering.ConstraintOrderings;
import ha.policy.ordering.ContainerOrderings;
import ha.policy.ordering.CycleBreaker;
import ha.policy.ordering.FlagPropagation;
import ha.policy.ordering.HandoverOrderings;
import ha.policy.ordering.LoadOrderings;
import ha.policy.ordering.Migrations;
import ha.policy.ordering.Notifications;
import ha.policy.ordering.OrphanOrderings;
import ha.policy.ordering.PendingStarts;
import ha.policy.ordering.ProbeOrderings;
import ha.policy.ordering.RemoteOrderings;
import ha.policy.ordering.SpareStops;
import ha.policy.ordering.VmOrderings;
import ha.policy.ordering.VolumesInUse;
import ha.policy.placement.ColocationReader;
import ha.policy.placement.Locations;
import ha.policy.placement.NodeScoring;
import ha.policy.placement.Placements;
import ha.policy.placement.Placer;
import ha.policy.placement.RemotePlacement;
import ha.policy.placement.RetryPermits;
import ha.policy.placement.ShutdownLocks;
import ha.policy.placement.Tickets;
import ha.policy.placement.VmHints;
import ha.policy.plan.PlanWriter;
import ha.policy.vms.VmLayout;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Computes the placement of the resources and the actions that reach it. Each stage returns a value
 * and sees only the values of earlier stages, which it gets as parameters.
 *
 * <ol>
 *   <li>{@link ha.policy.facts}: {@link DecisionFacts}, the current state and the failures
 *   <li>{@link ha.policy.placement}: {@link Placements}, the target node of each resource
 *   <li>{@link ha.policy.actions}: {@link ActionGraph}, the candidate actions
 *   <li>{@link ha.policy.ordering}: the dependencies in that graph, and from them the required and
 *       the impossible actions
 *   <li>{@link ha.policy.plan}: the plan, with the reasons from all stages
 * </ol>
 *
 * <p>The action and ordering stages alternate, because some orderings create actions. Later stages
 * update three facts through the facts package. Placement determines whether a remote node is
 * online, once its connection is placed. Actions and ordering mark a node for fencing if a resource
 * cannot stop there or its connection is lost. Every stage adds problems.
 *
 * <p>Pure: the same arguments give the same plan, byte for byte, on every node and in every JVM.
 */
public final class Scheduler {
  private Scheduler() {}

  /** The plan for this cluster at this moment. */
  public static Plan decide(Definitions definitions, Snapshot snapshot, Instant now) {
    return MigrationGuard.plan(
        definitions,
        snapshot,
        (effective, ignoredStandby, endangered) ->
            plan(snapshot, () -> understand(effective, snapshot, now, ignoredStandby, endangered)));
  }

  private static Plan plan(Snapshot snapshot, Supplier<DecisionFacts> facts) {
    return UnsuitableNodes.avoid(snapshot, bans -> PlanWriter.write(graph(facts, bans)));
  }

  /** The places of the typed VMs after the plan, and the live migrations that are possible then. */
  public static VmLayout layout(Definitions definitions, Snapshot snapshot, Instant now) {
    Definitions unrestricted = PlacementMode.FULL.addTo(definitions);
    return graph(
            () -> understand(unrestricted, snapshot, now, Set.of(), Set.of()),
            UnsuitableNodes.reports(snapshot))
        .places
        .vmLayout()
        .orElse(VmLayout.EMPTY);
  }

  /** Places the typed VMs again as long as the actions cannot carry out one of their steps. */
  private static ActionGraph graph(Supplier<DecisionFacts> facts, List<CannotRun> bans) {
    VmHints hints = VmHints.NONE;
    while (true) {
      VmHints known = hints;
      ActionGraph graph =
          act(RetryPermits.place(permits -> place(facts.get(), bans, permits, known)));
      hints = known.plus(VmOrderings.impossibleSteps(graph));
      if (hints.equals(known)) {
        return graph;
      }
    }
  }

  /** Derives the state of the nodes and resources, including failures. */
  private static DecisionFacts understand(
      Definitions definitions,
      Snapshot snapshot,
      Instant now,
      Set<NodeName> ignoredStandby,
      Set<VmMigration> endangered) {
    DecisionFacts facts = new DecisionFacts(definitions, snapshot, now);
    NodeStateReader.read(facts);
    NodeStateReader.ignoreStandby(facts, ignoredStandby);
    DefinedResources.read(facts);
    OrphanDefinitions.read(facts);
    SecondCopies.read(facts);
    HistoryReader.read(facts);
    RecordedOperations.read(facts, endangered);
    LostTickets.read(facts);
    DefinedResources.sort(facts);
    return facts;
  }

  /** Applies the preferences, then assigns nodes to the resources in order of priority. */
  private static Placements place(
      DecisionFacts facts, List<CannotRun> bans, RetryPermits permits, VmHints hints) {
    Placements places = new Placements(facts);
    Locations.apply(places);
    NodeScoring.apply(places, permits);
    NodeScoring.ban(places, bans);
    ShutdownLocks.apply(places);
    Tickets.apply(places);
    RemotePlacement.apply(places);
    ColocationReader.read(places);
    Placer.placeAll(places, hints);
    return places;
  }

  /** The possible operations and their order, if a former configuration were still active. */
  private static ActionGraph formerGraph(Definitions former, DecisionFacts current) {
    Snapshot snapshot = current.snapshot.withFormerConfigurations(List.of());
    ActionGraph graph =
        new ActionGraph(
            place(
                understand(former, snapshot, current.now, Set.of(), Set.of()),
                List.of(),
                RetryPermits.NONE,
                VmHints.NONE));
    PrimitiveActions.create(graph);
    CollectiveActions.create(graph);
    ConstraintOrderings.apply(graph);
    return graph;
  }

  /** Creates and orders the actions that reach the placement. */
  private static ActionGraph act(Placements places) {
    ActionGraph graph = new ActionGraph(places);
    HistoryCleanup.outdated(graph);
    ParameterChanges.apply(graph);
    List<OrphanOrderings> former =
        graph.facts.snapshot.formerConfigurations().stream()
            .map(definitions -> new OrphanOrderings(graph, formerGraph(definitions, graph.facts)))
            .toList();
    former.forEach(OrphanOrderings::restartUsers);
    PrimitiveActions.create(graph);
    Reloads.create(graph);
    HistoryCleanup.create(graph);
    Probes.create(graph);
    BundleActions.orderProbes(graph);
    CollectiveActions.create(graph);
    ConstraintOrderings.apply(graph);
    former.forEach(OrphanOrderings::apply);
    ContainerOrderings.apply(graph);
    RecurringActions.create(graph);
    Reloads.order(graph);
    RemoteOrderings.apply(graph);
    Unfencing.create(graph);
    FenceActions.create(graph);
    ColocationOrderings.apply(graph);
    ContainerOrderings.afterStops(graph);
    ProbeOrderings.apply(graph);
    Migrations.mark(graph);
    FlagPropagation.run(graph);
    VolumesInUse.keep(graph);
    HandoverOrderings.excludeRestarts(graph);
    PendingStarts.mark(graph);
    Reloads.drop(graph);
    Migrations.apply(graph);
    HandoverOrderings.apply(graph);
    VmOrderings.apply(graph);
    LoadOrderings.apply(graph);
    SpareStops.create(graph);
    Notifications.create(graph);
    ContainerOrderings.untangle(graph);
    CycleBreaker.breakCycles(graph);
    return graph;
  }
}
