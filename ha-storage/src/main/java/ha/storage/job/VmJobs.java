package ha.storage.job;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.job.VolumeError;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.job.VmTarget;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.vm.VmSpec;
import ha.vm.VmPlanner;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The recorded jobs for VMs. */
public record VmJobs(ClusterRecord record) {
  public Optional<Job> active(ResourceId vm) {
    return jobs(vm).filter(job -> job.state().isActive()).findFirst();
  }

  /** The VM's latest job, if that failed to apply these settings or was canceled. */
  public Optional<Job> failed(ResourceId vm, VmSpec spec) {
    // A snapshot or a backup is no reason to repeat the failed job.
    return jobs(vm)
        .filter(job ->
            job.plan().detail().isEmpty()
                || job.plan().target().flatMap(VmTarget::spec).isPresent())
        .findFirst()
        .filter(job -> job.leftVmUnchanged() && applies(job, spec));
  }

  public static boolean applies(Job job, VmSpec spec) {
    return job.plan().target().flatMap(VmTarget::spec).equals(Optional.of(spec));
  }

  /** The VMs for which the leader starts a job without a request. */
  public List<ResourceId> due(Definitions definitions) {
    return VmPlanner.unapplied(definitions, record).stream()
        .filter(vm ->
            active(vm).isEmpty()
                && failed(vm, Objects.requireNonNull(definitions.vms().get(vm))).isEmpty())
        .toList();
  }

  public void requireIdle(ResourceId vm) throws Refusal {
    Job job = active(vm).orElse(null);
    if (job != null) {
      throw new Refusal(
          Kind.REFUSED,
          VolumeError.VM_BUSY,
          "job " + job.id() + " (" + job.plan().title() + ") is still working on " + vm,
          Fix.hactl("jobs", "wait", job.id()),
          Fix.hactl("jobs", "cancel", job.id()));
    }
  }

  /** The newest first. */
  private Stream<Job> jobs(ResourceId vm) {
    return record.jobs().reversed().stream()
        .filter(job -> job.plan().vmName().equals(Optional.of(vm)));
  }
}
