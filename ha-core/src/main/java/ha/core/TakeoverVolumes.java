package ha.core;

import ha.api.Replica;
import ha.core.api.replica.SolePrimaries;
import ha.core.controller.Controller;
import ha.membership.agreement.TakeoverPolicy;
import ha.membership.ledger.LogEntry;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.PairTopology.Fallback;
import ha.model.definition.TakeoverWindow;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Derives from the log which volumes a node may write alone (ADR 11 and 16). The last committed
 * state is on both disks, but a node may not know which state that is. Each node therefore assumes
 * the worst of all states between its commit index and the end of its log.
 */
public record TakeoverVolumes(
    NodeName self, Controller controller, Function<String, Optional<Definitions>> reader)
    implements TakeoverPolicy {

  @Override
  public Optional<SoleWrites> own(List<LogEntry> pending, Fallback tolerated) {
    List<Optional<SoleWrites>> states = inEachState(self, pending, tolerated);
    if (states.contains(Optional.<SoleWrites>empty())) {
      return Optional.empty();
    }
    return states.stream()
        .flatMap(Optional::stream)
        .reduce((a, b) ->
            new SoleWrites(
                Durations.max(a.window(), b.window()),
                a.volumes().stream().filter(b.volumes()::contains).toList()))
        .filter(writes -> !writes.volumes().isEmpty());
  }

  @Override
  public Optional<SoleWrites> ofPeer(NodeName peer, List<LogEntry> pending, Fallback tolerated) {
    return inEachState(peer, pending, tolerated).stream()
        .flatMap(Optional::stream)
        .reduce((a, b) ->
            new SoleWrites(
                Durations.min(a.window(), b.window()),
                Stream.concat(a.volumes().stream(), b.volumes().stream()).distinct().toList()));
  }

  @Override
  public List<List<ResourceId>> secondaries(
      NodeName node, Position committed, List<LogEntry> pending) {
    List<List<ResourceId>> states =
        evaluate(
            pending,
            (record, definitions) ->
                definitions
                    .filter(_ -> hasReplicas(node, record))
                    .map(d -> new SolePrimaries(record, d).secondariesOn(node))
                    .orElse(List.of()));
    if (!controller.record().position().equals(committed)) {
      states.add(List.of()); // This step has fetched a snapshot.
    }
    return states;
  }

  private static boolean hasReplicas(NodeName node, ClusterRecord record) {
    return record.attributes().getOrDefault(node, Collections.emptySortedMap()).keySet().stream()
        .anyMatch(name -> name.startsWith(Replica.PREFIX));
  }

  @Override
  public List<ResourceId> withoutPeer(List<ResourceId> volumes) {
    var reported = Map.of(self, controller.attributes());
    return volumes.stream()
        .filter(volume ->
            Replica.of(reported, volume, self)
                .filter(own -> own.isPrimary() && own.isUpToDate() && hasLostPeer(own))
                .isPresent())
        .toList();
  }

  /** DRBD does not suspend the writes if the peer has disconnected cleanly, as in standby. */
  private static boolean hasLostPeer(Replica own) {
    return own.suspended().contains("fencing")
        || own.peers().stream().noneMatch(Replica.Peer::isConnected);
  }

  @Override
  public List<ResourceId> disconnectedPrimaries() {
    var reported = Map.of(self, controller.attributes());
    return controller.record().volumes().stream()
        .map(ManagedVolume::name)
        .filter(volume ->
            Replica.of(reported, volume, self)
                .filter(own ->
                    own.isPrimary()
                        && own.isUpToDate()
                        && own.peers().stream().allMatch(Replica.Peer::isGivenUp))
                .isPresent())
        .toList();
  }

  private List<Optional<SoleWrites>> inEachState(
      NodeName node, List<LogEntry> pending, Fallback tolerated) {
    boolean applies =
        controller.definitions().flatMap(d -> TakeoverWindow.of(d, tolerated)).isPresent()
            || pending.stream().anyMatch(e -> e.entry() instanceof LedgerEntry.DefinitionsApplied);
    return evaluate(
        applies ? pending : List.of(),
        (record, definitions) -> writes(node, record, definitions, tolerated));
  }

  /** The result for the committed state, and for the state after each pending entry. */
  private <T> List<T> evaluate(
      List<LogEntry> pending, BiFunction<ClusterRecord, Optional<Definitions>, T> question) {
    ClusterRecord record = controller.record();
    Optional<Definitions> definitions = controller.definitions();
    List<T> results = new ArrayList<>();
    results.add(question.apply(record, definitions));
    for (LogEntry next : pending) {
      record = record.apply(next.position(), next.entry());
      if (next.entry() instanceof LedgerEntry.DefinitionsApplied) {
        definitions = record.revision().orElseThrow().definitions(reader);
      }
      results.add(question.apply(record, definitions));
    }
    return results;
  }

  private static Optional<SoleWrites> writes(
      NodeName node, ClusterRecord record, Optional<Definitions> definitions, Fallback tolerated) {
    return definitions
        .flatMap(d ->
            TakeoverWindow.of(d, tolerated)
                .map(w -> new SoleWrites(w, new SolePrimaries(record, d).on(node))))
        .filter(writes -> !writes.volumes().isEmpty());
  }
}
