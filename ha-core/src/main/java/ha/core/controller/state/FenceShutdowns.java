package ha.core.controller.state;

import ha.api.NodeAttributes;
import ha.api.Replica;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The clean shutdown of a VM whose server is about to be fenced for a hanging disk. It is a restart
 * that the cluster requests, and that keeps the VM stopped until the server is off or its disk
 * works.
 */
public final class FenceShutdowns {
  /** The time for the fence. The VM starts again afterward, even if nothing else has happened. */
  private static final Duration FENCING = Duration.ofMinutes(15);

  private FenceShutdowns() {}

  /** The fence waits for the shutdown for at most {@code timeout}. */
  public static LedgerEntry request(ResourceId vm, Instant at, Duration timeout, String reason) {
    var restart = new OperatorOverride.Restart(vm, Optional.of(at.plus(timeout).plus(FENCING)));
    return new LedgerEntry.OverrideSet(at, restart, LedgerEntry.CLUSTER, reason);
  }

  /** The VM, if the override is such a shutdown. */
  public static Optional<ResourceId> vm(OverrideFact fact) {
    return fact.override() instanceof OperatorOverride.Restart restart
            && fact.author().equals(LedgerEntry.CLUSTER)
        ? Optional.of(restart.resource())
        : Optional.empty();
  }

  /** Whether the VM could start again on the server that is about to be fenced. */
  public static boolean awaitsFence(OverrideFact fact, ClusterRecord record) {
    return vm(fact).isPresent()
        && Replica.all(new NodeAttributes(record.attributes())).values().stream()
            .flatMap(List::stream)
            .anyMatch(side -> side.isPrimary() && side.hasHangingDisk());
  }
}
