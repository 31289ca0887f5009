package ha.setup.doctor;

import ha.api.ClusterStatus;
import ha.api.NodeAttributes;
import ha.api.NodeCheckup;
import ha.api.NodeCheckup.LinkInterface;
import ha.api.NodeStatus;
import ha.api.ResourceStatus;
import ha.membership.ledger.Electorate;
import ha.model.NodeName;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.PairTopology;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.snapshot.Standing;
import ha.model.vm.UplinkReport;
import ha.model.volume.ManagedVolume;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input of the {@link FailurePredictor}.
 *
 * @param replicationAddresses the addresses over which managed volumes replicate
 * @param singleVolumes the managed volumes that have only one replica
 */
public record PredictionFacts(
    ClusterStatus status,
    Definitions definitions,
    NodeAttributes attributes,
    Set<String> replicationAddresses,
    Set<String> singleVolumes,
    SortedMap<NodeName, NodeCheckup> checkups) {
  /** Takes the facts about volumes from their records. */
  public static PredictionFacts of(
      DoctorFacts facts,
      Definitions definitions,
      NodeAttributes attributes,
      List<ManagedVolume> volumes) {
    return new PredictionFacts(
        facts.status(),
        definitions,
        attributes,
        volumes.stream()
            .flatMap(volume -> volume.replicas().stream())
            .map(ManagedVolume.Backing::address)
            .collect(Collectors.toSet()),
        volumes.stream()
            .filter(ManagedVolume::isSingle)
            .map(volume -> volume.name().value())
            .collect(Collectors.toSet()),
        facts.checkups());
  }

  Stream<NodeStatus> online() {
    return status.nodes().stream().filter(node -> node.standing() == Standing.MEMBER);
  }

  Stream<NodeStatus> servers() {
    return online().filter(node -> !status.witnesses().contains(node.name()));
  }

  Stream<NodeStatus> peers(NodeName node) {
    return servers().filter(other -> !other.name().equals(node));
  }

  Stream<NodeStatus> spares(NodeName node) {
    return peers(node).filter(other -> !other.standby() && !other.maintenance());
  }

  boolean isPair(NodeName node) {
    return voters().otherOfTwo(node).isPresent();
  }

  /** For two voters, this assumes that the survivor fences its peer. */
  boolean hasQuorumWithout(NodeName node) {
    Set<NodeName> rest =
        online()
            .map(NodeStatus::name)
            .filter(name -> !name.equals(node))
            .collect(Collectors.toSet());
    return voters().hasQuorum(rest, _ -> true);
  }

  /** The daemons may then lack rules that are on by default in this version. */
  boolean isUpgrading() {
    return status.midUpgrade();
  }

  List<Primitive> vms() {
    return definitions.primitives().stream()
        .filter(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE))
        .toList();
  }

  /** The VMs that run on the node. An idle node is judged as if it ran all of them. */
  List<Primitive> vmsOf(NodeName node) {
    List<Primitive> own =
        vms().stream()
            .filter(vm ->
                status
                    .resource(vm.id())
                    .flatMap(ResourceStatus::activeNode)
                    .equals(Optional.of(node)))
            .toList();
    return own.isEmpty() ? vms() : own;
  }

  UplinkReport uplinks(NodeName node) {
    return UplinkReport.of(attributesOf(node));
  }

  SortedMap<String, String> attributesOf(NodeName node) {
    return attributes.nodes().getOrDefault(node, Collections.emptySortedMap());
  }

  List<String> links(NodeName node) {
    return Optional.ofNullable(definitions.nodes().get(node))
        .map(NodeDefinition::links)
        .orElse(List.of());
  }

  Optional<String> interfaceOf(NodeName node, int link) {
    return Optional.ofNullable(checkups.get(node)).stream()
        .flatMap(checkup -> checkup.links().stream())
        .filter(own -> own.number() == link)
        .map(LinkInterface::name)
        .findFirst();
  }

  private Electorate voters() {
    return Electorate.of(definitions).voting(isTieBreakerSuspended());
  }

  boolean isTieBreakerSuspended() {
    return status.quorum().suspendsTieBreaker();
  }

  PairTopology.Fallback toleratedFallback() {
    return isTieBreakerSuspended()
        ? PairTopology.Fallback.TIE_BREAKER
        : PairTopology.Fallback.POWER_SWITCH;
  }
}
