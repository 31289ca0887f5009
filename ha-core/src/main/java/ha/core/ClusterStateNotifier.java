package ha.core;

import ha.core.api.request.FenceTestRequest;
import ha.core.blackbox.Note;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEffect.WatchdogInfo;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.ledger.FenceDiskAccess;
import ha.model.ledger.Position;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Notifies the I/O adapters of relevant changes in the cluster state. */
final class ClusterStateNotifier {
  private final NodeName self;
  private List<NodeName> diskReaders = List.of();
  private final FenceTestRequest fenceTests = new FenceTestRequest();
  private Optional<Position> toldUpTo = Optional.empty();
  private SortedMap<NodeName, WatchdogInfo> watched = new TreeMap<>();

  /** The latest decision to fence this node. */
  private Optional<FenceFact> ownFence = Optional.empty();

  ClusterStateNotifier(NodeName self) {
    this.self = self;
  }

  /** Does nothing unless the log position has changed. */
  void update(ClusterRecord record, Incarnation incarnation, List<CoreEffect> out) {
    Optional<Position> position = Optional.of(record.position());
    if (toldUpTo.equals(position)) {
      return;
    }
    toldUpTo = position;
    publishWatchdogs(record, out);
    noteOwnFence(record, incarnation, out);
    checkFenceDisks(record, out);
    fenceTests.in(record).forEach(node -> out.add(new CoreEffect.CheckFencing(node)));
  }

  /** The reason, if the cluster has decided to fence this incarnation. The decision is final. */
  Optional<String> fenceOrdered(Incarnation incarnation) {
    return ownFence.filter(f -> f.incarnation().equals(incarnation)).map(FenceFact::reason);
  }

  /** Excludes nodes whose daemon left with active resources, as no watchdog resets those. */
  private void publishWatchdogs(ClusterRecord record, List<CoreEffect> out) {
    TreeMap<NodeName, WatchdogInfo> nodes = new TreeMap<>();
    record
        .nodes()
        .forEach((node, fact) -> {
          if (fact.keeps().isEmpty()) {
            fact.resetWithin()
                .ifPresent(within -> nodes.put(node, new WatchdogInfo(fact.incarnation(), within)));
          }
        });
    if (!nodes.equals(watched)) {
      watched = nodes;
      out.add(new CoreEffect.WatchdogsChanged(nodes));
    }
  }

  /** Records a new decision to fence this node in the black box. */
  private void noteOwnFence(ClusterRecord record, Incarnation incarnation, List<CoreEffect> out) {
    Optional<FenceFact> order =
        record.fences().reversed().stream()
            .filter(f -> f.node().equals(self) && f.incarnation().equals(incarnation))
            .findFirst();
    if (order.isPresent() && !isKnown(order.get())) {
      ownFence = order;
      String by = record.leader().map(l -> "by the leader " + l + ": ").orElse("");
      out.add(new CoreEffect.BlackBoxNote(Note.Kind.FENCE_ORDERED, by + order.get().reason()));
    }
  }

  private boolean isKnown(FenceFact order) {
    return ownFence
        .filter(o -> o.incarnation().equals(order.incarnation()))
        .filter(o -> o.orderedAt().equals(order.orderedAt()))
        .isPresent();
  }

  /** The last check of a fence disk is obsolete when a node can use it again. */
  private void checkFenceDisks(ClusterRecord record, List<CoreEffect> out) {
    List<NodeName> readers =
        record.members().keySet().stream()
            .filter(node -> FenceDiskAccess.READABLE.isReportedBy(node, record))
            .toList();
    if (!diskReaders.containsAll(readers)) {
      readers.forEach(node -> out.add(new CoreEffect.CheckFencing(node)));
    }
    diskReaders = readers;
  }
}
