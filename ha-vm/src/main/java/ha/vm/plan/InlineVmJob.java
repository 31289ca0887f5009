package ha.vm.plan;

import ha.api.Refusal;
import ha.api.VmErrors;
import ha.api.job.VolumeRequest.CreateVm;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.jobs.PlanBuilder;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobStep;
import ha.model.vm.PlannedVm;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.storage.job.VolumeResources;
import ha.storage.plan.DiskChanges;
import ha.storage.plan.Preflight;
import ha.storage.plan.VolumePlans;
import ha.vm.CloudInitFiles;
import ha.vm.InlineVms;
import ha.vm.job.VmResource;
import ha.vm.ssh.SshSteps;
import java.util.List;
import java.util.Optional;

/** Creates a VM as a resource with a definition, while a node does not know the section vms. */
record InlineVmJob(Preflight preflight, JobDraft draft, VmHosts hosts, CreateVm request) {
  JobPlan plan(VmSpec spec, VmPlatform platform, Optional<ManagedVolume> existing) throws Refusal {
    if (!request.settings().isEmpty()) {
      throw new Refusal(VmErrors.upgradeRequired());
    }
    JobContext context = preflight.context();
    ManagedVolume disk =
        existing.isPresent()
            ? existing.get()
            : new DiskChanges(preflight)
                .newVolume(
                    request.target(),
                    spec.volume(request.name()),
                    diskBytes(),
                    Optional.empty(),
                    Optional.empty());
    VmRecord record = InlineVms.record(request.name(), spec, platform, disk);
    ManagedVolume volume =
        spec.cloudInit() ? disk.withSeed(Optional.of(new CloudInitFiles(record).seed())) : disk;
    VmOptions.requireStorable(List.of(volume));
    PlannedVm vm =
        new PlannedVm(
            request.name(),
            spec.hypervisor(),
            InlineVms.definition(InlineVms.record(request.name(), spec, platform, volume)),
            request.image(),
            request.start());
    String yaml =
        existing.isPresent() ? context.yaml() : new VolumeResources(context, volume).added();
    draft.check(new VmResource(context, vm, volume).addedTo(yaml));
    draft.record(volume);
    draft.warnings.addAll(hosts.creationWarnings(context, vm.name(), spec));
    PlanBuilder job =
        new PlanBuilder(volume.name())
            .add(request.setUpSsh() ? SshSteps.between(volume) : List.of());
    if (!volume.complete()) {
      job.then(
          VolumePlans.create(
              volume,
              false,
              vm.image().stream()
                  .map(image ->
                      new JobStep(JobAction.COPY_IMAGE, volume.name(), List.of(image.node())))
                  .toArray(JobStep[]::new)));
    }
    job.byLeader(JobAction.ADD_VM);
    if (vm.start()) {
      job.byLeader(JobAction.WAIT_UNTIL_VM_STARTED);
    }
    return job.creating(vm).plan(JobKind.CREATE_VM, List.of(volume));
  }

  private long diskBytes() throws Refusal {
    if (request.iso().isPresent()) {
      hosts.requireIso(request.iso().get());
      return request.diskBytes().orElseThrow();
    }
    return hosts.diskBytes(
        InlineVms.DISK, request.image().orElseThrow(), request.diskBytes(), draft.warnings);
  }
}
