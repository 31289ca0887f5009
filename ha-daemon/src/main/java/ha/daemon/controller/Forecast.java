package ha.daemon.controller;

import ha.daemon.controller.Controller.LeaderView;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Plan;
import ha.model.snapshot.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the controller would decide from another record or other definitions. */
public final class Forecast {
  private Forecast() {}

  /**
   * What a decision is made from.
   *
   * @param definitions with what operators ordered laid over them
   */
  public record Inputs(Definitions definitions, Snapshot snapshot) {}

  /** The plan that would follow. */
  public static Plan decide(
      Definitions definitions,
      ClusterRecord record,
      LeaderView leading,
      Decider decider,
      Instant at) {
    Inputs inputs = inputs(definitions, record, leading, at);
    return decider.decide(inputs.definitions(), inputs.snapshot(), at);
  }

  /**
   * What nodes go by that have been without quorum for a while; empty if they leave all as it is.
   *
   * @param all the definitions, with the witnesses
   */
  public static Optional<Inputs> withoutQuorum(Definitions all, Inputs inputs) {
    if (!StopWithoutLeader.givesUp(all)) {
      return Optional.empty();
    }
    boolean stopsAll = !StopWithoutLeader.onlyDemotes(all);
    return Optional.of(
        new Inputs(
            StopWithoutLeader.retreating(inputs.definitions(), stopsAll),
            new Snapshot(stopsAll, inputs.snapshot().nodes(), inputs.snapshot().tickets())));
  }

  /** The definitions with what operators ordered laid over them. */
  public static Definitions ordered(Definitions definitions, ClusterRecord record, Instant at) {
    return Overlay.apply(definitions, Overlay.overrides(definitions, record), at);
  }

  /** What is recorded by itself once {@code next} takes the place of {@code now}. */
  public static List<LedgerEntry> followingFrom(
      Definitions now, Definitions next, ClusterRecord record, Instant at) {
    return new Redefined(new Directory(now), new Directory(next)).forgets(record, at);
  }

  /** What the plan would be made from. */
  public static Inputs inputs(
      Definitions definitions, ClusterRecord record, LeaderView leading, Instant at) {
    SortedMap<NodeName, MemberFacts> members = new TreeMap<>();
    leading
        .members()
        .forEach((node, report) ->
            members.put(node, new MemberState(record.node(node).incarnation(), report).facts()));
    Inputs all = new Question.Led(definitions, record, members, Optional.empty(), at).inputs();
    return new Inputs(
        all.definitions().withoutWitnesses(),
        all.snapshot().without(all.definitions().witnesses()));
  }
}
