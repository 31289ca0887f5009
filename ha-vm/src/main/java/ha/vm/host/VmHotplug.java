package ha.vm.host;

import ha.host.HypervisorDriver;
import ha.host.domain.RunningVm;
import ha.host.domain.VmRenderer;
import ha.host.domain.XenRenderer;
import ha.host.libvirt.LibvirtDriver;
import ha.host.xen.XenDriver;
import ha.model.key.Spelling;
import ha.model.vm.DiskBus;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.storage.host.MountedFiles;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Makes the disks, networks and CD of a guest on this node match its record. Every call can be
 * repeated. A device that is not in the record is left alone, and no removal is forced.
 */
record VmHotplug(StorageTools tools, VmRecord vm) {

  /**
   * Does nothing if the VM does not run here.
   *
   * @return a reason for each change that stays pending
   * @throws IOException if the hypervisor cannot be queried
   */
  List<String> apply() throws IOException, InterruptedException {
    List<VmDevice> removalsFirst =
        vm.devices().stream()
            .filter(device -> device.type().isPluggable())
            .sorted(Comparator.comparing(device -> !device.detached()))
            .toList();
    List<String> pending = new ArrayList<>();
    Optional<RunningVm> guest = running();
    for (VmDevice device : removalsFirst) {
      if (guest.isEmpty() || guest.get().matches(device)) {
        continue;
      }
      // virsh also succeeds if the guest ignores the request to release a device.
      String reason = "the guest has not completed the change";
      try {
        change(device, guest.get().source(device));
      } catch (IOException e) {
        reason = String.valueOf(e.getMessage());
      }
      guest = running();
      if (guest.isPresent() && !guest.get().matches(device)) {
        pending.add(
            "the change of the %s '%s' is pending: %s"
                .formatted(Spelling.of(device.type()), device.name(), reason));
      }
    }
    if (guest.isPresent() && !guest.get().cd(vm).equals(vm.spec().iso())) {
      changeCd(guest.get())
          .map("the change of the CD is pending: "::concat)
          .ifPresent(pending::add);
    }
    return pending;
  }

  /**
   * Returns the reason for a failure. A guest that has mounted a CD locks the tray, but loses no
   * data.
   */
  private Optional<String> changeCd(RunningVm guest) throws IOException, InterruptedException {
    if (!guest.hasCdDrive(vm)) {
      return Optional.of(
          "the running guest has no CD drive; to add one, run: hactl restart " + vm.name());
    }

    String reason = "the guest has not opened the tray";
    try {
      if (vm.hypervisor() == HypervisorType.XEN
          && guest.cd(vm).isEmpty()
          && !tools.query(XenDriver.XL.hasCdBackend(vm))) {
        return Optional.of(
            "Xen's QEMU can crash if it has started with an empty drive; run: hactl restart "
                + vm.name());
      }
      tools.run(driver().changeCd(vm));
    } catch (IOException e) {
      reason = String.valueOf(e.getMessage());
    }
    boolean differs = running().filter(now -> !now.cd(vm).equals(vm.spec().iso())).isPresent();
    return differs ? Optional.of(reason) : Optional.empty();
  }

  /** Fails while the guest on this node has the disk. */
  void requireReleased(String disk) throws IOException, InterruptedException {
    if (running().flatMap(guest -> vm.disk(disk).flatMap(guest::source)).isPresent()) {
      throw new IOException(
          "the guest still has the disk '%s'; unmount the disk in the guest or stop the VM, and try again"
              .formatted(disk));
    }
  }

  private void change(VmDevice device, Optional<String> current)
      throws IOException, InterruptedException {
    if (device.type() == DeviceType.DISK && vm.spec().bus(device.name()) != DiskBus.VIRTIO) {
      throw new IOException("only virtio disks have hot-plug; run: hactl restart " + vm.name());
    } else if (vm.hypervisor() == HypervisorType.XEN && XenRenderer.isEmulated(vm, device)) {
      // QEMU would keep a detached disk open, and would lack an attached one in a migration.
      throw new IOException("an IDE disk has no hot-plug; run: hactl restart " + vm.name());
    } else if (current.isEmpty()) {
      tools.run(
          vm.hypervisor() != HypervisorType.XEN
                  && vm.spec().fileSystem().isPresent()
                  && MountedFiles.isOnOcfs2(tools, device.source())
              ? LibvirtDriver.SYSTEM.attachBuffered(vm, device)
              : driver().attach(vm, device));
    } else if (device.type() == DeviceType.DISK && !current.get().equals(device.source())) {
      // This may be the overlay of a backup, which has the newest data.
      throw new IOException("the guest uses " + current.get() + " as " + device.address());
    } else if (device.detached()) {
      tools.run(driver().detach(vm, device));
    } else {
      for (List<String> command : driver().update(vm, device)) {
        tools.run(command);
      }
    }
  }

  Optional<RunningVm> running() throws IOException, InterruptedException {
    if (!tools.query(driver().isActive(vm))) {
      return Optional.empty();
    }
    String output = tools.query(driver().describe(vm));
    return Optional.of(
        VmRenderer.of(vm.hypervisor())
            .observe(output)
            .orElseThrow(() ->
                new IOException("the hypervisor's description of '" + vm.name() + "' is invalid")));
  }

  private HypervisorDriver driver() {
    return vm.hypervisor() == HypervisorType.XEN ? XenDriver.XL : LibvirtDriver.SYSTEM;
  }
}
