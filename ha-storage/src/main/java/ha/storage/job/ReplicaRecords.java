package ha.storage.job;

import ha.api.Refusal;
import ha.api.Replica;
import ha.api.ReplicaSet;
import ha.api.VolumeError;
import ha.jobs.JobContext;
import ha.jobs.LeaderStep;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.ReplicaMove;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Records that a volume loses or gains its second replica. */
public record ReplicaRecords(JobContext context) {
  /** Only a replica that the cluster has promoted is proven to have every write (S15). */
  public void requireCurrent(ResourceId volume, NodeName node) throws Refusal {
    if (!isCurrent(volume, node)) {
      throw new Refusal(
          VolumeError.VOLUME_NOT_READY,
          "the replica of '" + volume + "' on " + node + " is not promoted and up to date",
          Fix.hactl("explain", volume),
          Fix.hactl("drbd", "status"));
    }
  }

  /** See {@link #requireCurrent}. */
  public boolean isCurrent(ResourceId volume, NodeName node) {
    ReplicaSet replicas = context.replicas(volume);
    return context.isPromoted(volume, node)
        && replicas.current().contains(node)
        && !replicas.nodes(Replica::isFrozen).contains(node);
  }

  /** The data stays on the absent node, where the scheduler no longer starts the volume. */
  List<LedgerEntry> drop(Job job, ManagedVolume planned) throws Refusal {
    ManagedVolume current = context.record().volume(planned.name()).orElseThrow();
    NodeName kept = planned.nodes().getFirst();
    NodeName absent = current.peerOf(current.on(kept).orElseThrow()).node();
    if (current.complete()) {
      if (!context.isConfirmedOff(absent)) {
        throw LeaderStep.failure(
            absent + " is no longer off; repeat the command when its replica is in sync");
      }
      requireCurrent(current.name(), kept);
    }
    List<LedgerEntry> entries = new ArrayList<>(List.of(context.recorded(current.onlyOn(kept))));
    if (context.definitions().nodes().containsKey(absent)) {
      entries.add(context.recorded(current.oldReplica(absent, job.id())));
    }
    return entries;
  }

  /**
   * Gives up a replica that has stopped. It keeps an outdated mark until the new one is recorded,
   * because the kept node's DRBD file still names it.
   */
  public List<LedgerEntry> release(Job job, ReplicaMove move) {
    ManagedVolume current =
        context.record().volume(job.plan().volumes().getFirst().name()).orElseThrow();
    NodeName node = move.from().orElseThrow();
    List<LedgerEntry> entries = new ArrayList<>();
    entries.add(
        new LedgerEntry.OverrideSet(
            context.at(),
            new OperatorOverride.ReplicaBehind(
                current.name(), node, context.record().position().index() + 1),
            job.author(),
            "the replica is moving " + move.text()));
    entries.add(context.recorded(current.onlyOn(move.kept())));
    job.plan().volumes().stream()
        .filter(ManagedVolume::isOldReplica)
        .forEach(old -> entries.add(context.recorded(old)));
    return entries;
  }

  /** The new replica is the last one. Its mark is lifted when both agents see it in sync. */
  List<LedgerEntry> add(Job job, ManagedVolume planned) throws Refusal {
    ResourceId name = planned.name();
    NodeName node = planned.nodes().getLast();
    LeaderStep log = new LeaderStep(context, job);
    List<LedgerEntry> entries = new ArrayList<>();
    for (ClusterRecord.OverrideFact fact : context.record().overrides()) {
      if (fact.override() instanceof OperatorOverride.ReplicaBehind mark
          && mark.resource().equals(name)
          && planned.on(mark.node()).isEmpty()) {
        entries.add(
            new LedgerEntry.OverrideLifted(context.at(), mark.key(), job.author(), job.label()));
      }
    }
    long epoch = context.record().position().index() + 1;
    entries.add(
        new LedgerEntry.OverrideSet(
            context.at(),
            new OperatorOverride.ReplicaBehind(name, node, epoch),
            job.author(),
            "the new replica on " + node + " is being synchronized"));
    entries.add(context.recorded(planned));
    entries.addAll(log.configure(new VolumeResources(context, planned).allowedOnReplicas()));
    entries.add(
        new LedgerEntry.FailuresCleared(
            context.at(), name, Optional.of(node), job.author(), job.label()));
    return entries;
  }
}
