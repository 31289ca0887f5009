package ha.model.ledger;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import java.util.ArrayList;
import java.util.List;

/**
 * A guest that a snapshot has tried to freeze, and that is not known to be thawed. A freeze
 * outlasts a live migration, so the report is a lasting node attribute. It ends with a thaw or a
 * new start.
 *
 * @param reporter the node that has the attribute; the VM may have left it
 */
public record FrozenGuest(ResourceId vm, NodeName reporter) {
  /** The name of the attribute, without the prefix of {@link LastingAttributes}. */
  public String attribute() {
    return "#frozen-guest/" + vm.base();
  }

  public boolean isRecorded(ClusterRecord record) {
    var attributes = record.attributes().get(reporter);
    return attributes != null && attributes.containsKey(LastingAttributes.named(attribute()));
  }

  /** The reports about running VMs. Those of a removed node are ignored, because they never end. */
  public static List<FrozenGuest> running(Definitions definitions, ClusterRecord record) {
    List<FrozenGuest> all = new ArrayList<>();
    for (ResourceId vm : definitions.vms().keySet()) {
      for (NodeName node : definitions.nodes().keySet()) {
        FrozenGuest guest = new FrozenGuest(vm, node);
        if (guest.isRecorded(record) && !record.outages().nodes(vm).isEmpty()) {
          all.add(guest);
        }
      }
    }
    return all;
  }
}
