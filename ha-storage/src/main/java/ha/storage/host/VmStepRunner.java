package ha.storage.host;

import ha.agents.guest.StartCheck;
import ha.host.libvirt.LibvirtDriver;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.job.VmTarget;
import ha.model.vm.StartObstacle;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.vm.VmRenderer;
import ha.vm.XenRenderer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs the steps that involve a node's hypervisor but no replica. */
record VmStepRunner(StorageTools tools, VmTarget target) {

  /** Why this node could not start the VM. The job may still have to write the seed. */
  static Optional<String> obstacle(StorageHost host, VmRecord vm) throws InterruptedException {
    List<String> seeds = vm.attached(DeviceType.SEED).stream().map(VmDevice::source).toList();
    return new StartCheck(host)
        .obstacles(vm.hypervisor(), vm.name().value(), VmRenderer.render(vm)).stream()
            .filter(obstacle -> !seeds.contains(obstacle.subject()))
            // The preflight checks report a missing boot loader, with the name of its package.
            .filter(obstacle -> !obstacle.subject().equals(XenRenderer.BOOT_LOADER))
            .map(StartObstacle::text)
            .reduce((one, other) -> one + "; " + other);
  }

  /** Empty if the step is not one of these. */
  Optional<JobResult> run(JobPlan plan, JobStep step) throws IOException, InterruptedException {
    switch (step.action()) {
      case VALIDATE_VM -> validate();
      case UNDEFINE_VM -> undefine();
      case CHECK_CLOSED -> requireClosed(plan.volume(step));
      case UPDATE_GUEST -> {
        return Optional.of(updateGuest());
      }
      case JobAction _ -> {
        return Optional.empty();
      }
    }
    return Optional.of(JobResult.NONE);
  }

  private void validate() throws IOException, InterruptedException {
    Optional<String> obstacle = obstacle(tools.host(), target.record().orElseThrow());
    if (obstacle.isPresent()) {
      throw new IOException(obstacle.get());
    }
  }

  private JobResult updateGuest() throws IOException, InterruptedException {
    VmHotplug guest = new VmHotplug(tools, target.record().orElseThrow());
    List<String> pending = guest.apply();
    if (target.deletedDisk().isPresent()) {
      guest.requireReleased(target.deletedDisk().get());
    }
    return JobResult.ofPending(pending);
  }

  /** libvirt must not start the VM at the next boot. */
  private void undefine() throws IOException, InterruptedException {
    String name = target.name().value();
    if (tools.query(LibvirtDriver.SYSTEM.persistentNames()).contains(name)) {
      tools.run(LibvirtDriver.SYSTEM.undefine(name));
    }
  }

  /** The cluster could not stop an open device, and would fence its node. */
  private void requireClosed(ManagedVolume volume) throws IOException, InterruptedException {
    List<Integer> minors = volume.disks().stream().map(ManagedVolume::minor).toList();
    StorageTools.await(
        Duration.ofSeconds(15),
        "the volume " + volume.name() + " is still open or mounted, so it was not deleted",
        () -> new OpenDevices(tools.host()).among(minors).isEmpty());
  }
}
