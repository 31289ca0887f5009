package ha.core.api.status;

import ha.fencing.FenceTopology;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.ledger.ClusterRecord;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The BMC of a node, and the member that reads its sensors. */
public record BmcAssignment(DeviceId device, NodeName reader) {
  /**
   * Empty if the node has no {@code ipmi} or {@code redfish} device. The reader is the next member
   * by name, because a server often cannot reach its own BMC through a shared network port.
   */
  public static Optional<BmcAssignment> of(
      NodeName node, Definitions definitions, ClusterRecord record) {
    TreeSet<NodeName> members = new TreeSet<>(record.members().keySet());
    members.removeAll(definitions.witnesses());
    members.add(node);
    NodeName reader = Objects.requireNonNullElse(members.higher(node), members.first());
    return FenceTopology.levels(definitions, node).stream()
        .flatMap(List::stream)
        .flatMap(id -> Stream.ofNullable(definitions.fenceDevices().get(id)))
        .filter(device -> device.has(DeviceTrait.BUILT_IN) && device.has(DeviceTrait.SHARES_POWER))
        .findFirst()
        .map(device -> new BmcAssignment(device.id(), reader));
  }
}
