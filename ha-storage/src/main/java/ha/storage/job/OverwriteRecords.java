package ha.storage.job;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The leader's steps before and after a node overwrites the disks of a volume. */
record OverwriteRecords(JobContext context, Job job) {
  List<LedgerEntry> stopUser() {
    JobEntries log = new JobEntries(context, job);
    List<LedgerEntry> entries = new ArrayList<>(log.stop(user()));
    if (!isPromotedOnWriter()) {
      OperatorOverride move =
          new OperatorOverride.Move(
              volume().name(), Optional.empty(), Optional.of(writer()), Optional.empty());
      entries.add(
          new LedgerEntry.OverrideSet(
              context.at(), move, job.author(), log.reason(), Optional.of(job.id())));
    }
    return entries;
  }

  /** Empty while the volume is in use, or is not promoted on the node that will write. */
  Optional<List<LedgerEntry>> begin() throws Refusal {
    LeaderSteps steps = new LeaderSteps(context, job);
    if (!steps.isStopped(user())) {
      return Optional.empty();
    }
    if (isPromotedOnWriter()) {
      return Optional.of(List.of(marked(Optional.of(job.plan().title()))));
    }
    if (context.off().contains(writer()) || steps.hasGivenUp()) {
      throw LeaderSteps.failure(
          "the cluster has not promoted %1$s on %2$s; run: hactl explain %1$s"
              .formatted(volume().name(), writer()));
    }
    return Optional.empty();
  }

  List<LedgerEntry> end() {
    List<LedgerEntry> entries = new ArrayList<>(List.of(marked(Optional.empty())));
    entries.addAll(new JobEntries(context, job).liftOwnOverrides());
    return entries;
  }

  private LedgerEntry marked(Optional<String> title) {
    return new LedgerEntry.VolumeChanged(
        context.at(), volume().name(), Optional.of(volume().withHalfWritten(title)));
  }

  private boolean isPromotedOnWriter() {
    return context.state().apply(volume().name(), writer()) == State.PROMOTED;
  }

  /** The node of the next step that is not the leader's. */
  private NodeName writer() {
    return job.plan().steps().stream()
        .skip(job.position())
        .flatMap(step -> step.nodes().stream())
        .findFirst()
        .orElseThrow();
  }

  private ResourceId user() {
    return job.plan().vmName().orElseGet(volume()::mountResource);
  }

  private ManagedVolume volume() {
    return context.record().volume(job.step().orElseThrow().volume()).orElseThrow();
  }
}
