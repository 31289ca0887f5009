package ha.vm.host;

import ha.agents.guest.StartCheck;
import ha.api.job.VmHost.InspectedImage;
import ha.host.domain.VmRenderer;
import ha.host.domain.XenRenderer;
import ha.host.libvirt.LibvirtDriver;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.VmTarget;
import ha.model.vm.FirmwareVolume;
import ha.model.vm.PlannedVm;
import ha.model.vm.StartObstacle;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.storage.host.Lvm;
import ha.storage.host.OpenDevices;
import ha.storage.host.ReplicaSteps;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.vm.image.CopyTarget;
import ha.vm.image.ImageTools;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs the steps that involve a node's hypervisor, or fill a VM's new disk. */
public record VmStepRunner(StorageTools tools, NodeStep run) {
  public static final NodeHandlers<VmStepRunner> HANDLERS =
      new NodeHandlers<VmStepRunner>(
              run -> new VmStepRunner(new StorageTools(run.service(StorageHost.class)), run))
          .on(JobAction.VALIDATE_VM, VmStepRunner::validate)
          .on(JobAction.UNDEFINE_VM, VmStepRunner::undefine)
          .on(JobAction.CHECK_CLOSED, s -> s.requireClosed(s.volume()))
          .on(JobAction.COPY_IMAGE, s -> s.copyImage(s.volume()))
          .on(JobAction.CREATE_FIRMWARE, s -> s.createFirmware(s.volume()))
          .reporting(JobAction.UPDATE_GUEST, VmStepRunner::updateGuest);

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

  private void validate() throws IOException, InterruptedException {
    Optional<String> obstacle = obstacle(tools.host(), target().record().orElseThrow());
    if (obstacle.isPresent()) {
      throw new IOException(obstacle.get());
    }
  }

  private JobResult updateGuest() throws IOException, InterruptedException {
    VmHotplug guest = new VmHotplug(tools, target().record().orElseThrow());
    List<String> pending = guest.apply();
    if (target().deletedDisk().isPresent()) {
      guest.requireReleased(target().deletedDisk().get());
    }
    return JobResult.ofPending(pending);
  }

  /** libvirt must not start the VM at the next boot. */
  private void undefine() throws IOException, InterruptedException {
    String name = target().name().value();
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

  /** The image is checked again, because it may have been replaced since the job was planned. */
  private void copyImage(ManagedVolume volume) throws IOException, InterruptedException {
    ImageTools image =
        new ImageTools(
            tools,
            run.step()
                .image()
                .or(() -> run.job().plan().vm().flatMap(PlannedVm::image))
                .orElseThrow());
    String version = image.version();
    InspectedImage found = image.inspect();
    if (found.obstacle().isPresent() || found.bytes() > volume.bytes()) {
      throw new IOException(
          "the image cannot be used any longer, because "
              + found.obstacle().orElse("it has become larger than the volume"));
    }
    boolean blank = new Lvm(tools).takeBlankMark(volume, volume.on(run.self()).orElseThrow());
    CopyTarget target = new CopyTarget(volume.device(), blank);
    new ReplicaSteps(run)
        .fill(
            "the image was copied",
            check -> image.copyAll(target, found.bytes(), version, run.progress(), check));
  }

  private void createFirmware(ManagedVolume volume) throws IOException, InterruptedException {
    FirmwareVolume firmware =
        target().record().orElseThrow().stored().stream()
            .filter(device -> device.source().equals(volume.device()))
            .flatMap(device -> FirmwareVolume.of(device).stream())
            .findFirst()
            .orElseThrow();
    new Lvm(tools).requireUnused(volume, volume.on(run.self()).orElseThrow());
    new ReplicaSteps(run)
        .fill(
            "the firmware state was written",
            _ -> NewFirmware.write(tools, firmware, volume.device()));
  }

  private ManagedVolume volume() {
    return run.job().plan().volume(run.step());
  }

  private VmTarget target() {
    return run.job().plan().target().orElseThrow();
  }
}
