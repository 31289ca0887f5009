package ha.core.api.whatif;

import ha.api.Replica;
import ha.core.api.replica.SolePrimaries;
import ha.core.api.view.ApiView;
import ha.core.api.view.InstanceStates;
import ha.core.controller.state.HostProblem;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.LedgerEntry;
import ha.model.volume.DrbdToolFault;
import ha.model.yaml.check.ResourceDependencies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts which resources on the surviving nodes could not write after a failure. The scheduler
 * lets them stay, but DRBD suspends a Primary that loses its peer until the cluster releases it.
 */
public final class PredictedFreezes {
  private PredictedFreezes() {}

  /** The cause for each VM, and for each volume that no VM uses. Requires a view with a leader. */
  public static SortedMap<ResourceId, String> after(
      SurvivingNodes survivors, ApiView view, Definitions definitions) {
    SortedMap<ResourceId, String> frozen = new TreeMap<>();
    var dependencies = new ResourceDependencies(definitions);
    Set<ResourceId> resuming = resumingWithoutFence(survivors, view, definitions);
    for (Primitive volume : definitions.primitives()) {
      if (DrbdVolumes.isOne(volume)) {
        for (NodeName node : view.reports().keySet()) {
          if (!survivors.dead().contains(node)) {
            cause(volume.id(), node, survivors, view, !resuming.contains(volume.id()))
                .ifPresent(cause ->
                    users(volume.id(), node, view, definitions, dependencies)
                        .forEach(user -> frozen.putIfAbsent(user, cause)));
          }
        }
      }
    }
    return frozen;
  }

  private static Set<ResourceId> resumingWithoutFence(
      SurvivingNodes survivors, ApiView view, Definitions definitions) {
    if (survivors.ofTwo()
        || survivors.unfenced().isEmpty()
        || view.format() < LedgerEntry.NodeLost.SECONDARIES_FORMAT) {
      return Set.of();
    }
    var primaries = new SolePrimaries(view.record(), definitions);
    return survivors.dead().stream()
        .flatMap(dead -> primaries.secondariesOn(dead).stream())
        .collect(Collectors.toSet());
  }

  private static Optional<String> cause(
      ResourceId volume,
      NodeName node,
      SurvivingNodes survivors,
      ApiView view,
      boolean needsFence) {
    var attributes = view.record().attributes();
    Replica own = Replica.of(attributes, volume, node).filter(Replica::isPrimary).orElse(null);
    List<NodeName> lostPeers =
        survivors.dead().stream()
            .filter(dead -> Replica.of(attributes, volume, dead).isPresent())
            .toList();
    if (own == null
        || lostPeers.isEmpty()
        || own.peers().stream().noneMatch(Replica.Peer::isConnected)) {
      return Optional.empty();
    }
    if (own.peers().size() == 1 && (own.anyDiskIs("Diskless") || own.anyDiskIs("Inconsistent"))) {
      return Optional.of("the replica of " + volume + " on " + node + " is not up to date");
    }
    return lostPeers.stream()
        .flatMap(dead -> Stream.ofNullable(survivors.unfenced().get(dead)))
        .findFirst()
        .filter(_ -> needsFence)
        .or(() -> survivors.noQuorum().map(why -> "no quorum: " + why))
        .or(() ->
            handlerFault(volume, node, view)
                .map(why -> "DRBD on " + node + " cannot ask the cluster: " + why));
  }

  /** The kernel runs the fence-peer handler through drbdadm. */
  private static Optional<String> handlerFault(ResourceId volume, NodeName node, ApiView view) {
    Map<String, String> reported = view.reports().getOrDefault(node, NodeReport.EMPTY).attributes();
    return DrbdToolFault.on(node, view.record().attributes()).stream()
        .filter(fault -> fault.resource().equals(volume.value()))
        .map(DrbdToolFault::cause)
        .findFirst()
        .or(() ->
            Optional.ofNullable(reported.get(HostProblem.Kind.DRBD_SETUP.attribute()))
                .flatMap(HostProblem::read)
                .map(HostProblem::text));
  }

  private static List<ResourceId> users(
      ResourceId volume,
      NodeName node,
      ApiView view,
      Definitions definitions,
      ResourceDependencies dependencies) {
    NodeReport report = view.reports().getOrDefault(node, NodeReport.EMPTY);
    List<ResourceId> vms =
        definitions.primitives().stream()
            .filter(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE))
            .map(Primitive::id)
            .filter(vm -> dependencies.dependsOn(vm, volume))
            .toList();
    return vms.isEmpty()
        ? List.of(volume)
        : vms.stream().filter(vm -> InstanceStates.of(report, vm.value()).runs()).toList();
  }
}
