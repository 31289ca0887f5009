package ha.model.ledger;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.UplinkReport;
import ha.model.vm.UplinkState;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The uplink reports of all members. */
public record ClusterUplinks(SortedMap<NodeName, UplinkReport> nodes) {
  public static ClusterUplinks of(ClusterRecord record) {
    SortedMap<NodeName, UplinkReport> nodes = new TreeMap<>();
    record
        .attributes()
        .forEach((node, values) -> {
          if (record.members().containsKey(node)) {
            nodes.put(node, UplinkReport.of(values));
          }
        });
    return new ClusterUplinks(nodes);
  }

  /** Whether any member reports a loss. Cheap enough for the core thread. */
  public static boolean hasLoss(ClusterRecord record) {
    for (var node : record.attributes().entrySet()) {
      if (record.members().containsKey(node.getKey()) && UplinkReport.hasLoss(node.getValue())) {
        return true;
      }
    }
    return false;
  }

  public UplinkReport on(NodeName node) {
    return nodes.getOrDefault(node, UplinkReport.EMPTY);
  }

  public boolean anyReports(String network, UplinkState state) {
    return nodes.values().stream().anyMatch(report -> report.state(network) == state);
  }

  /** Why a planned move may disconnect the VM from a network that it has now. */
  public Optional<String> lossByMove(ResourceId vm, NodeName source, NodeName target) {
    return loss(vm, source, target, _ -> true);
  }

  /** Like {@link #lossByMove}, but ignores the networks that the target has not checked yet. */
  public Optional<String> knownLossByMove(ResourceId vm, NodeName source, NodeName target) {
    UplinkReport there = on(target);
    return loss(
        vm,
        source,
        target,
        network ->
            there.state(network) == UplinkState.LOST || there.networksOf(vm).contains(network));
  }

  private Optional<String> loss(
      ResourceId vm, NodeName source, NodeName target, Predicate<String> included) {
    return on(source).networksOf(vm).stream()
        .filter(network ->
            on(source).state(network) == UplinkState.UP
                && on(target).state(network) != UplinkState.UP)
        .filter(included)
        .findFirst()
        .map(network -> network + " has no uplink on " + target);
  }

  /** Whether a move is known to restore one of the VM's networks and to keep the working ones. */
  public boolean isBetter(ResourceId vm, NodeName source, NodeName target) {
    UplinkReport here = on(source);
    Predicate<String> worksThere = network -> on(target).state(network) == UplinkState.UP;
    return here.lost(vm).stream().anyMatch(worksThere)
        && here.networksOf(vm).stream()
            .filter(network -> here.state(network) == UplinkState.UP)
            .allMatch(worksThere);
  }
}
