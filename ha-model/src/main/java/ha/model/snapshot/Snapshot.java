package ha.model.snapshot;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.definition.Definitions;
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
 */
public record Snapshot(
    boolean quorate,
    SortedMap<NodeName, NodeState> nodes,
    SortedMap<String, TicketState> tickets,
    List<Definitions> formerConfigurations) {
  public Snapshot {
    nodes = FixedMap.copyOf(nodes);
    tickets = FixedMap.copyOf(tickets);
    formerConfigurations = List.copyOf(formerConfigurations);
  }

  /** A snapshot without former configurations. */
  public Snapshot(
      boolean quorate,
      SortedMap<NodeName, NodeState> nodes,
      SortedMap<String, TicketState> tickets) {
    this(quorate, nodes, tickets, List.of());
  }

  public Snapshot withNodes(SortedMap<NodeName, NodeState> others) {
    return new Snapshot(quorate, others, tickets, formerConfigurations);
  }

  public Snapshot withFormerConfigurations(List<Definitions> others) {
    return new Snapshot(quorate, nodes, tickets, others);
  }

  /** The same without these nodes. */
  public Snapshot without(Set<NodeName> some) {
    TreeMap<NodeName, NodeState> rest = new TreeMap<>(nodes);
    rest.keySet().removeAll(some);
    return withNodes(rest);
  }
}
