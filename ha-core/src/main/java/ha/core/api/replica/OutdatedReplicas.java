package ha.core.api.replica;

import ha.api.Order;
import ha.api.Refusal;
import ha.api.Replica;
import ha.api.RequestError;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.message.Fix;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the outdated marks of replicas, and handles administrator requests that affect them. */
public record OutdatedReplicas(ApiView situation, Definitions definitions) {
  /** The prefix of the attribute with a replica's state. The resource name follows. */
  private static final String STATE = "drbd-";

  private static final Pattern PEER = Pattern.compile("\\bpeer=([^,\\s?]+),");

  /** The DRBD names of a replica's peers, connected or not. Empty if unknown. */
  static Set<String> peers(ApiView situation, ResourceId resource, NodeName node) {
    String state =
        situation
            .record()
            .attributes()
            .getOrDefault(node, Collections.emptySortedMap())
            .getOrDefault(STATE + resource.base(), "");
    return PEER.matcher(state).results().map(m -> m.group(1)).collect(Collectors.toSet());
  }

  /** Declares one replica current on request. The others are outdated until they catch up. */
  public List<LedgerEntry> current(Order.ReplicaCurrentOrder order, String author) {
    List<LedgerEntry> entries = new ArrayList<>();
    String key = ReplicaBehind.key(order.resource(), order.node());
    if (situation.record().override(key).isPresent()) {
      entries.add(new LedgerEntry.OverrideLifted(situation.at(), key, author, order.reason()));
    }
    long epoch = situation.record().position().index() + 1;
    // Renewing a mark also records that the loss of writes is accepted.
    Set<NodeName> others =
        new TreeSet<>(situation.record().outdatedReplicas(order.resource()).keySet());
    var attributes = situation.record().attributes();
    attributes.keySet().stream()
        .flatMap(node -> Replica.of(attributes, order.resource(), node).stream())
        .filter(side -> !side.isPrimary())
        .forEach(side -> others.add(side.node()));
    others.remove(order.node());
    for (NodeName node : others) {
      OperatorOverride behind = new ReplicaBehind(order.resource(), node, epoch);
      entries.add(new LedgerEntry.OverrideSet(situation.at(), behind, author, order.reason()));
    }
    return entries;
  }

  /**
   * Refuses a configuration that renames a resource with an outdated mark. Marks are stored by
   * resource name, so the outdated replica could be promoted under the new name.
   */
  public void requireRememberedBy(Definitions next) throws Refusal {
    for (OverrideFact fact : situation.record().overrides()) {
      if (fact.override() instanceof ReplicaBehind behind && isRenamed(behind, next)) {
        throw new Refusal(
            RequestError.OUTDATED_REPLICA_RENAMED,
            "cannot rename "
                + behind.resource()
                + ": its replica on "
                + behind.node()
                + " is outdated, and could be promoted under the new name",
            Fix.hactl("drbd", "status").after("wait until the replica is in sync; to check, run"));
      }
    }
  }

  private boolean isRenamed(ReplicaBehind behind, Definitions next) {
    // The resource may have been removed earlier. A managed volume has the same name in DRBD.
    String device =
        definitions.primitives().stream()
            .filter(p -> p.id().equals(behind.resource()))
            .findFirst()
            .flatMap(ReplicaHandler::device)
            .orElse(behind.resource().value());
    return next.primitives().stream().noneMatch(p -> p.id().equals(behind.resource()))
        && next.primitives().stream()
            .anyMatch(p ->
                ReplicaHandler.device(p).equals(Optional.of(device))
                    && definitions.primitives().stream()
                        .noneMatch(old ->
                            old.id().equals(p.id())
                                && ReplicaHandler.device(old).equals(Optional.of(device))));
  }
}
