package ha.vm.job;

import ha.api.VolumeError;
import ha.jobs.LockScope;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.job.VmTarget;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.vm.VmPlanner;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The recorded jobs for VMs. */
public record VmJobs(ClusterRecord record) {
  /** One job at a time works on a VM. */
  public static final LockScope LOCK =
      new LockScope.Refusing(
          job -> job.plan().vmName().stream().toList(),
          job ->
              LockScope.busy(
                  VolumeError.VM_BUSY, job, "working on " + job.plan().vmName().orElseThrow()));

  /** Includes the VMs that jobs are creating, so that MAC addresses stay unique. */
  public Stream<VmRecord> recordedAndPlanned() {
    return Stream.concat(
        record.vms().stream(),
        record.activeJobs().flatMap(job -> job.plan().target().flatMap(VmTarget::record).stream()));
  }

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

  /** The newest first. */
  private Stream<Job> jobs(ResourceId vm) {
    return record.jobs().reversed().stream()
        .filter(job -> job.plan().vmName().equals(Optional.of(vm)));
  }
}
