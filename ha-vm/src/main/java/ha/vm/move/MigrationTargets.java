package ha.vm.move;

import ha.jobs.JobContext;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.check.ResourceDependencies;
import ha.vm.reboot.ClusterRedundancy;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether this is a good time for a migration that nothing requires. */
record MigrationTargets(JobContext context) {
  /** A server that has failed may fail again. This is counted from its return. */
  private static final Duration PROBATION = Duration.ofHours(1);

  /** Such as "bob is in standby". */
  Optional<String> obstacle(NodeName node, boolean automatic) {
    return new ClusterRedundancy(context)
        .unavailable(node)
        .or(() -> Optional.of("has a hardware fault").filter(_ -> context.moves().isFailing(node)))
        .or(() -> Optional.of("has failed recently").filter(_ -> automatic && isOnProbation(node)))
        .map(state -> node + " " + state);
  }

  /** Why the automatic balancing must not move any VM now. */
  Optional<String> moreUrgentWork() {
    if (context.locks().areServersLocked()) {
      return Optional.of("a job is taking servers down");
    }
    if (context.moves().isEvacuating()) {
      return Optional.of("an evacuation is in progress");
    }
    return context.definitions().servers().stream()
        .filter(node ->
            context.isOnStandby(node)
                || context.inMaintenance().contains(node)
                || context.record().maintenance(node).isPresent())
        .findFirst()
        .map(node -> node + " is in standby or in maintenance mode");
  }

  private boolean isOnProbation(NodeName node) {
    Stream<Instant> losses =
        context.record().losses().stream()
            .filter(loss -> loss.node().equals(node))
            .map(LedgerEntry.NodeLost::at);
    Instant joined = context.record().node(node).since();
    return Stream.concat(losses, lastFence(node).stream())
        .map(failed -> failed.isAfter(joined) ? failed : joined)
        .anyMatch(start -> start.plus(PROBATION).isAfter(context.at()));
  }

  Optional<Instant> lastFence(NodeName node) {
    return context.record().fences().stream()
        .filter(fence -> fence.node().equals(node))
        .filter(fence -> fence.state() == ClusterRecord.FenceFact.State.CONFIRMED)
        .map(ClusterRecord.FenceFact::orderedAt)
        .max(Comparator.naturalOrder());
  }

  /** True if all volumes of the VM are redundant. */
  boolean isInSync(ResourceId vm) {
    var dependencies = new ResourceDependencies(context.definitions());
    return context.replicas().entrySet().stream()
        .filter(volume -> !volume.getValue().isRedundant())
        .map(volume -> new ResourceId(volume.getKey()))
        .noneMatch(volume -> context.defines(volume) && dependencies.dependsOn(vm, volume));
  }

  /** A migration would share the link with the resynchronization, and delay it. */
  boolean isResyncing(NodeName node) {
    return context.replicas().values().stream()
        .filter(volume -> volume.on(node).isPresent())
        .flatMap(volume -> volume.resync().stream())
        .anyMatch(resync -> !resync.paused());
  }
}
