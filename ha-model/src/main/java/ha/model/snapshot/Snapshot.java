package ha.model.snapshot;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.vm.VmOperation;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Facts about the cluster at one moment.
 *
 * @param quorate whether the partition that decides has quorum
 * @param nodes every node that is defined or was seen; a defined node without an entry counts as
 *     {@link Standing#UNSEEN}
 * @param tickets state of each ticket
 * @param formerConfigurations earlier configurations, newest first. A removed resource stops as the
 *     first one that defines it prescribes
 * @param operations on VMs; a snapshot of Pacemaker has none
 */
public record Snapshot(
    boolean quorate,
    SortedMap<NodeName, NodeState> nodes,
    SortedMap<String, TicketState> tickets,
    List<Definitions> formerConfigurations,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VmOperation> operations) {
  public Snapshot {
    nodes = FixedMap.copyOf(nodes);
    tickets = FixedMap.copyOf(tickets);
    formerConfigurations = List.copyOf(formerConfigurations);
    operations = List.copyOf(operations);
  }

  /** A snapshot without former configurations and operations. */
  public Snapshot(
      boolean quorate,
      SortedMap<NodeName, NodeState> nodes,
      SortedMap<String, TicketState> tickets) {
    this(quorate, nodes, tickets, List.of(), List.of());
  }

  public Snapshot withNodes(SortedMap<NodeName, NodeState> others) {
    return new Snapshot(quorate, others, tickets, formerConfigurations, operations);
  }

  public Snapshot withFormerConfigurations(List<Definitions> others) {
    return new Snapshot(quorate, nodes, tickets, others, operations);
  }

  public Snapshot withOperations(List<VmOperation> others) {
    return new Snapshot(quorate, nodes, tickets, formerConfigurations, others);
  }

  /** Returns a copy without these nodes. */
  public Snapshot without(Set<NodeName> some) {
    TreeMap<NodeName, NodeState> rest = new TreeMap<>(nodes);
    rest.keySet().removeAll(some);
    return withNodes(rest);
  }
}
