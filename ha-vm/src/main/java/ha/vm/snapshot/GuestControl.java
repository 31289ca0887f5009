package ha.vm.snapshot;

import ha.host.HypervisorDriver;
import ha.host.HypervisorDriver.ListedGuest;
import ha.host.libvirt.LibvirtDriver;
import ha.host.xen.XenDriver;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The hypervisor commands that freeze and pause a guest. They use the domain ID, so that a late
 * command cannot resume another run of the VM, such as the target of a migration.
 */
record GuestControl(StorageTools tools, boolean xen) {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  Optional<ListedGuest> find(String name) throws IOException, InterruptedException {
    return tools.query(TIMEOUT, driver().find(name));
  }

  /** Xen has no agent that could freeze a guest. */
  boolean hasAgent(int id) throws InterruptedException {
    if (xen) {
      return false;
    }
    try {
      tools.run(TIMEOUT, LibvirtDriver.SYSTEM.pingAgent("" + id, Duration.ofSeconds(5)));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  void freeze(int id) throws IOException, InterruptedException {
    tools.run(TIMEOUT, LibvirtDriver.SYSTEM.freeze("" + id));
  }

  /** True if the guest was still frozen. */
  boolean thaw(int id) throws IOException, InterruptedException {
    return tools.query(TIMEOUT, LibvirtDriver.SYSTEM.thaw("" + id));
  }

  void pause(int id) throws IOException, InterruptedException {
    tools.run(TIMEOUT, driver().pause("" + id));
  }

  void resume(int id) throws IOException, InterruptedException {
    tools.run(TIMEOUT, resumeCommand(id));
  }

  List<String> thawCommand(int id) {
    return LibvirtDriver.SYSTEM.thaw("" + id).words();
  }

  List<String> resumeCommand(int id) {
    return driver().resume("" + id);
  }

  private HypervisorDriver driver() {
    return xen ? XenDriver.XL : LibvirtDriver.SYSTEM;
  }
}
