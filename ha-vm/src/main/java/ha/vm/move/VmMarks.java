package ha.vm.move;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/** The past of a VM on a server. Each mark is a lasting attribute of that server. */
public enum VmMarks {
  /** The VM ran there when a standby began, and has yet to return. */
  HOME("#home/"),
  /**
   * A person or a balancing has moved the VM away. The automatic balancing never moves it there, so
   * it cannot oscillate, whatever the load.
   */
  LEFT("#left/");

  private final String prefix;

  VmMarks(String name) {
    prefix = LastingAttributes.named(name);
  }

  /** The names of the VMs that have this mark on the server. Some may no longer exist. */
  public List<String> on(NodeName node, Map<NodeName, SortedMap<String, String>> attributes) {
    return Optional.ofNullable(attributes.get(node)).stream()
        .flatMap(all -> all.tailMap(prefix).keySet().stream())
        .takeWhile(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .toList();
  }

  public boolean isSet(ResourceId vm, NodeName node, ClusterRecord record) {
    return Optional.ofNullable(record.attributes().get(node))
        .filter(all -> all.containsKey(prefix + vm))
        .isPresent();
  }

  public LedgerEntry set(ResourceId vm, NodeName node, Instant at) {
    return new LedgerEntry.AttributeChanged(
        at, node, prefix + vm, Optional.of(at.toString()), LedgerEntry.CLUSTER);
  }

  /** Removes the marks of the VM from all servers. */
  public List<LedgerEntry> clear(ResourceId vm, ClusterRecord record, Instant at) {
    return clear(vm.value()::equals, record, at);
  }

  /** Removes the marks of the VMs whose names pass the test. */
  public List<LedgerEntry> clear(Predicate<String> vms, ClusterRecord record, Instant at) {
    return record.attributes().keySet().stream()
        .flatMap(node ->
            on(node, record.attributes()).stream()
                .filter(vms)
                .<LedgerEntry>map(vm ->
                    new LedgerEntry.AttributeChanged(
                        at, node, prefix + vm, Optional.empty(), LedgerEntry.CLUSTER)))
        .toList();
  }
}
