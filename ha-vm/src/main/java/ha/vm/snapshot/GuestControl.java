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
  private static final Duration AGENT_TIMEOUT = Duration.ofSeconds(5);

  Optional<ListedGuest> find(String name) throws IOException, InterruptedException {
    return tools.query(TIMEOUT, driver().find(name));
  }

  /** Xen has no agent that could freeze a guest. */
  boolean hasAgent(int id) throws InterruptedException {
    return !xen && succeeds(LibvirtDriver.SYSTEM.pingAgent("" + id, AGENT_TIMEOUT));
  }

  /** False if that is unknown. */
  boolean isThawed(int id) throws InterruptedException {
    try {
      return tools.query(TIMEOUT, LibvirtDriver.SYSTEM.isThawed("" + id, AGENT_TIMEOUT));
    } catch (IOException e) {
      // An agent that cannot freeze has no status either, as on Windows without its VSS provider.
      return succeeds(LibvirtDriver.SYSTEM.guestTime("" + id, AGENT_TIMEOUT));
    }
  }

  private boolean succeeds(List<String> command) throws InterruptedException {
    try {
      tools.run(TIMEOUT, command);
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
