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
import ha.model.vm.VlanNetwork;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.storage.host.DiskAccess;
import ha.storage.host.DiskFile;
import ha.storage.host.Lvm;
import ha.storage.host.SeedFile;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.storage.host.VlanBridge;
import ha.vm.image.CopyTarget;
import ha.vm.image.EfiLoaders;
import ha.vm.image.ImageTools;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the steps that involve a node's hypervisor, or fill a VM's new disk. */
public record VmStepRunner(StorageTools tools, NodeStep run) {
  public static final NodeHandlers<VmStepRunner> HANDLERS =
      new NodeHandlers<VmStepRunner>(
              run -> new VmStepRunner(new StorageTools(run.service(StorageHost.class)), run))
          .on(JobAction.VALIDATE_VM, VmStepRunner::validate)
          .on(JobAction.UNDEFINE_VM, VmStepRunner::undefine)
          .on(JobAction.COPY_IMAGE, s -> s.copyImage(s.volume()))
          .on(JobAction.CREATE_FIRMWARE, s -> s.createFirmware(s.volume()))
          .on(
              JobAction.UPDATE_SEED,
              s -> new SeedFile(s.tools, s.target().seed().orElseThrow()).write())
          .reporting(JobAction.UPDATE_GUEST, VmStepRunner::updateGuest);

  /** Why this node could not start the VM. The job may still have to create its files and VLANs. */
  static Optional<String> obstacle(StorageHost host, VmRecord vm) throws InterruptedException {
    List<String> provided = new ArrayList<>();
    vm.attached(DeviceType.SEED).forEach(seed -> provided.add(seed.source()));
    for (VlanNetwork vlan : vm.spec().vlans()) {
      try {
        var _ = new VlanBridge(new StorageTools(host), vlan).uplink();
      } catch (IOException e) {
        return Optional.of(String.valueOf(e.getMessage()));
      }
      provided.add(StartObstacle.missingInterface("bridge", vlan.bridge()).subject());
    }
    return new StartCheck(host)
            .expecting(vm.stored().stream().map(VmDevice::source).toList())
            .obstacles(vm.hypervisor(), vm.name().value(), VmRenderer.render(vm))
            .stream()
            .filter(obstacle -> !provided.contains(obstacle.subject()))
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
    for (VlanNetwork vlan : target().record().orElseThrow().spec().vlans()) {
      var _ = new VlanBridge(tools, vlan).create();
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
    CopyTarget target = new CopyTarget(volume.device(), DiskAccess.takeBlank(run));
    DiskAccess.fill(
        run,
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
    UefiFiles files = new LibvirtTools(tools).filesOf(target().record().orElseThrow());
    if (!volume.hasFiles()) {
      new Lvm(tools).requireUnused(volume, volume.on(run.self()).orElseThrow());
    }
    DiskAccess.fill(
        run,
        "the firmware state was written",
        _ -> {
          NewFirmware.write(tools, firmware, files, volume.device());
          List<String> loaders = firmware == FirmwareVolume.TPM ? List.of() : bootLoaders();
          if (!loaders.isEmpty()) {
            try (DiskFile variables = tools.host().open(volume.device(), true)) {
              BootEntries.add(variables, loaders);
            }
          }
        });
  }

  /** Reads this node's replica of the boot disk, which the job has filled before the firmware. */
  private List<String> bootLoaders() throws IOException, InterruptedException {
    String device = target().record().orElseThrow().bootDisk().source();
    ManagedVolume disk =
        run.job().plan().volumes().stream()
            .flatMap(one -> one.diskAt(device).stream())
            .findFirst()
            .orElseThrow();
    String path = disk.on(run.self()).map(ManagedVolume.Backing::path).orElse(disk.device());
    if (!disk.hasFiles()) {
      if (!tools.succeeds("test", "-b", path)) {
        return List.of();
      }
      tools.run("blockdev", "--flushbufs", path); // DRBD's writes bypass this device's cache.
    }
    try (DiskFile replica = tools.host().open(path, false)) {
      return EfiLoaders.on(replica::read, disk.bytes());
    }
  }

  private ManagedVolume volume() {
    return run.job().plan().volume(run.step());
  }

  private VmTarget target() {
    return run.job().plan().target().orElseThrow();
  }
}
