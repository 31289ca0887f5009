package ha.vm.snapshot;

import ha.api.Refusal;
import ha.jobs.JobContext;
import ha.jobs.LeaderHandlers;
import ha.jobs.LeaderStep;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ownership.VolumeUsers;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The leader's steps before and after a node overwrites the disks of a volume. */
public record OverwriteRecords(JobContext context, Job job, LeaderStep step) {
  public static final LeaderHandlers<OverwriteRecords> HANDLERS =
      new LeaderHandlers<OverwriteRecords>(
              step -> new OverwriteRecords(step.context(), step.job(), step))
          .on(JobAction.STOP_USER, OverwriteRecords::stopUser)
          .when(
              JobAction.BEGIN_OVERWRITE,
              OverwriteRecords::mayBegin,
              s -> List.of(s.marked(Optional.of(s.job.plan().title()))))
          .on(JobAction.END_OVERWRITE, OverwriteRecords::end);

  private List<LedgerEntry> stopUser() {
    List<LedgerEntry> entries = new ArrayList<>();
    users().forEach(user -> entries.addAll(step.stop(user)));
    if (!canWrite() && !volume().hasFiles()) {
      OperatorOverride move =
          new OperatorOverride.Move(
              volume().name(), Optional.empty(), Optional.of(writer()), Optional.empty());
      entries.add(
          new LedgerEntry.OverrideSet(
              context.at(), move, job.author(), job.label(), Optional.of(job.id())));
    }
    return entries;
  }

  /** False while the volume is in use, or is not promoted on the node that will write. */
  private boolean mayBegin() throws Refusal {
    for (ResourceId user : users()) {
      if (!step.isStopped(user)) {
        return false;
      }
    }
    if (canWrite()) {
      return true;
    }
    if (context.off().contains(writer()) || step.hasGivenUp()) {
      throw LeaderStep.failure(
          "the cluster has not %3$s %1$s on %2$s; run: hactl explain %1$s"
              .formatted(
                  volume().provider(), writer(), volume().hasFiles() ? "mounted" : "promoted"));
    }
    return false;
  }

  private List<LedgerEntry> end() {
    List<LedgerEntry> entries = new ArrayList<>(List.of(marked(Optional.empty())));
    entries.addAll(step.liftOwnOverrides());
    return entries;
  }

  private LedgerEntry marked(Optional<String> title) {
    return context.recorded(volume().withHalfWritten(title));
  }

  private boolean canWrite() {
    return context.isWritable(volume(), writer());
  }

  /** The node of the next step that is not the leader's. */
  private NodeName writer() {
    return job.plan().steps().stream()
        .skip(job.position())
        .flatMap(next -> next.nodes().stream())
        .findFirst()
        .orElseThrow();
  }

  private List<ResourceId> users() {
    return job.plan()
        .vmName()
        .map(List::of)
        .orElseGet(() -> VolumeUsers.of(volume(), context.definitions(), context.record().vms()));
  }

  private ManagedVolume volume() {
    return context.record().volume(job.step().orElseThrow().volume()).orElseThrow();
  }
}
