package ha.vm.replace;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.VolumeRequest;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.jobs.LeaderStep;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.JobPlan;
import ha.model.job.JobState;
import ha.model.job.ReplacementDetail;
import ha.model.job.ReplacementDetail.ReplacementObstacle;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import ha.storage.plan.KnownVolumes;
import ha.storage.plan.Preflight;
import ha.vm.plan.VmRequests;
import java.util.List;
import java.util.Optional;

/** Plans the volumes' jobs for a replacement, and records their results in its job. */
record NewReplicaJobs(JobDraft draft) {
  /** Includes the jobs that a person starts, which do the same work. */
  static boolean isPart(JobPlan plan) {
    return plan.kind() == JobPlan.JobKind.REPLICATE
        || (plan.kind() == JobPlan.JobKind.REMOVE
            && plan.volumes().stream().anyMatch(ManagedVolume::isOldReplica));
  }

  /** Records a refusal for the status. A known one is passed on, so that the schedule pauses. */
  Optional<JobPlan> plan(VolumeRequest.ContinueReplacement request) throws Refusal {
    JobContext context = draft.context();
    ResourceId name = request.name();
    ReplacementProgress progress =
        ReplacementProgress.copying(context.record())
            .filter(one -> one.due(context.at()).contains(name))
            .filter(one -> one.target().equals(request.target()))
            .orElse(null);
    if (progress == null) {
      return Optional.empty();
    }
    ReplacementDetail detail = progress.detail();
    LeaderStep replacement = new LeaderStep(context, progress.job());
    ManagedVolume volume = context.record().volume(name).orElseThrow();
    try {
      HostInventory host = new Preflight(draft).host(detail.server());
      if (detail.disk().isPresent() && forgetSnapshots(volume, host)) {
        return Optional.empty();
      }
      Optional<JobPlan> plan = plan(volume, host, request.target());
      draft.entries.addAll(
          replacement.amend(
              plan.isPresent() ? detail.withoutObstacle(name) : detail.withFinished(name)));
      return plan;
    } catch (Refusal e) {
      ApiError error = e.error();
      String advice = error.fixes().isEmpty() ? "" : " (" + Fix.text(error.fixes()) + ")";
      var obstacle = new ReplacementObstacle(name, error.message() + advice, Optional.empty());
      if (detail.obstacles().contains(obstacle)) {
        throw e;
      }
      draft.entries.addAll(replacement.amend(detail.with(obstacle)));
      return Optional.empty();
    }
  }

  private Optional<JobPlan> plan(
      ManagedVolume volume, HostInventory host, VolumeRequest.StorageTarget target) throws Refusal {
    // Only a command that names an old replica may delete its data (S14).
    for (ManagedVolume old : draft.context().record().volumes()) {
      if (old.isOldReplica()
          && (old.equals(volume) || old.asOnDisk().name().equals(volume.name()))
          && isStored(old, host)) {
        throw Preflight.notReady(
            host.node() + " still has an old replica of " + old.asOnDisk().name(),
            Fix.hactl("volume", "replicate", "--node", host.node()).after("to delete it, run"));
      }
    }
    return volume.isOldReplica()
        ? Optional.of(new KnownVolumes(new Preflight(draft)).removal(volume))
        : new VmRequests(draft)
            .replicate(
                new VolumeRequest.ReplicateVolume(volume.name(), Optional.of(host.node()), target));
  }

  /**
   * The preview has named the snapshots that were only on the old disk. Their records must not keep
   * the volume from getting its replica. True if there was such a record.
   */
  private boolean forgetSnapshots(ManagedVolume volume, HostInventory host) throws Refusal {
    NodeName node = host.node();
    if (isStored(volume, host)
        || volume.snapshots().stream().noneMatch(one -> one.spec().nodes().equals(List.of(node)))) {
      return false;
    }
    new KnownVolumes(new Preflight(draft)).requireNoJob(volume);
    draft.record(
        volume.withSnapshots(volume.snapshots().stream().map(one -> one.without(node)).toList()));
    return true;
  }

  private static boolean isStored(ManagedVolume volume, HostInventory host) {
    return volume.disks().stream()
        .flatMap(disk -> disk.on(host.node()).stream())
        .anyMatch(replica ->
            host.volumeGroup(replica.volumeGroup())
                .filter(group -> group.logicalVolumes().containsKey(replica.logicalVolume()))
                .isPresent());
  }

  static List<LedgerEntry> recordResult(LeaderStep end) {
    JobContext context = end.context();
    ManagedVolume volume = end.job().plan().volumes().getFirst();
    ReplacementProgress progress = ReplacementProgress.copying(context.record()).orElse(null);
    if (progress == null) {
      return List.of();
    }
    ReplacementDetail detail = progress.detail();
    LeaderStep replacement = new LeaderStep(context, progress.job());
    if (end.job().state() == JobState.DONE) {
      return replacement.amend(detail.withFinished(volume.name()));
    }
    String cause = end.job().label() + " did not finish: " + end.job().cause();
    return replacement.amend(
        detail.with(new ReplacementObstacle(volume.name(), cause, Optional.of(context.at()))));
  }
}
