package ha.core;

import ha.api.Replica;
import ha.core.controller.Controller;
import ha.membership.agreement.TakeoverPolicy;
import ha.membership.ledger.LogEntry;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.OptionNames;
import ha.model.definition.PairTopology.Fallback;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.TakeoverWindow;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmOperation;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Derives from the log which volumes a node may write alone (ADR 11). The last committed state is
 * on both disks, but a node may not know which state that is. Each node therefore assumes the worst
 * of all states between its commit index and the end of its log.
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
    ClusterRecord record = controller.record();
    Optional<Definitions> definitions = controller.definitions();
    List<Optional<SoleWrites>> states = new ArrayList<>();
    states.add(writes(node, record, definitions, tolerated));
    if (definitions.flatMap(d -> TakeoverWindow.of(d, tolerated)).isEmpty()
        && pending.stream().noneMatch(e -> e.entry() instanceof LedgerEntry.DefinitionsApplied)) {
      return states;
    }
    for (LogEntry next : pending) {
      record = record.apply(next.position(), next.entry());
      if (next.entry() instanceof LedgerEntry.DefinitionsApplied) {
        definitions = record.revision().orElseThrow().definitions(reader);
      }
      states.add(writes(node, record, definitions, tolerated));
    }
    return states;
  }

  private static Optional<SoleWrites> writes(
      NodeName node, ClusterRecord record, Optional<Definitions> definitions, Fallback tolerated) {
    return definitions
        .flatMap(d ->
            TakeoverWindow.of(d, tolerated).map(w -> new SoleWrites(w, volumes(node, record, d))))
        .filter(writes -> !writes.volumes().isEmpty());
  }

  private static List<ResourceId> volumes(
      NodeName node, ClusterRecord record, Definitions definitions) {
    Map<ResourceId, ResourceId> vms = MigrationVolumes.of(definitions);
    List<ResourceId> volumes = new ArrayList<>();
    for (ResourceDefinition resource : definitions.resources().values()) {
      if (resource instanceof ResourceDefinition.Clone clone
          && clone.child() instanceof ResourceDefinition.Primitive volume
          && DrbdVolumes.isOne(volume)
          && AttributeSet.first(clone.options(), OptionNames.Resource.PROMOTED_MAX)
              .orElse("1")
              .equals("1")
          && isOnlyPrimary(node, volume.id(), record)
          && Optional.ofNullable(vms.get(volume.id()))
              .flatMap(record::operation)
              .filter(VmOperation.VmMigration.class::isInstance)
              .isEmpty()) {
        volumes.add(volume.id());
      }
    }
    return volumes;
  }

  private static boolean isOnlyPrimary(NodeName node, ResourceId volume, ClusterRecord record) {
    List<Replica> primaries =
        record.attributes().keySet().stream()
            .flatMap(host -> Replica.of(record.attributes(), volume, host).stream())
            .filter(Replica::isPrimary)
            .toList();
    if (primaries.size() != 1 || !primaries.getFirst().node().equals(node)) {
      return false;
    }
    List<Replica.Peer> peers = primaries.getFirst().peers();
    return peers.size() == 1
        && !peers.getFirst().role().equals("Primary")
        && !record.outdatedReplicas(volume).containsKey(node)
        && !record.hasLostWrites(volume);
  }
}
