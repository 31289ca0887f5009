package ha.daemon.runtime.bridge;

import ha.agents.guest.ConfiguredVm;
import ha.core.controller.plan.EffectiveConfig;
import ha.host.bridge.BridgePort;
import ha.host.bridge.GuestPortQueries;
import ha.host.libvirt.LibvirtDriver;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.xen.XenDriver;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.system.OptionalFiles;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Attaches the ports of managed guests that have left their bridges. It starts a program only if it
 * finds a detached port in sysfs. Used by one thread.
 */
final class GuestPortRepair {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final int IFF_UP = 0x1;
  private static final int IFF_TAP = 0x2;

  private final NodeName self;
  private final Path net;
  private final StorageTools tools;
  private final DaemonTasks tasks;

  /** The interface index of each detached port. A new guest can get the name of an old port. */
  private Map<String, Integer> detached = Map.of();

  /**
   * Valid while {@link #detached} is unchanged, so that the port of a VPN causes only one query.
   */
  private final Map<ResourceId, List<BridgePort>> portsByVm = new HashMap<>();

  private final Set<ResourceId> warned = new HashSet<>();

  GuestPortRepair(NodeName self, Path net, StorageTools tools, DaemonTasks tasks) {
    this.self = self;
    this.net = net;
    this.tools = tools;
    this.tasks = tasks;
  }

  void run(List<ConfiguredVm> vms) throws InterruptedException {
    Map<String, Integer> found = new TreeMap<>();
    for (Path directory : OptionalFiles.entries(net, "*")) {
      String name = String.valueOf(directory.getFileName());
      if (isDetached(name)) {
        found.put(name, number(name, "ifindex"));
      }
    }
    if (!found.equals(detached)) {
      detached = found;
      portsByVm.clear();
      warned.clear();
    }
    if (detached.isEmpty()) {
      return;
    }
    for (ConfiguredVm vm : vms) {
      try {
        repair(vm);
      } catch (IOException e) {
        if (warned.add(vm.name())) {
          LOG.warn(
              "cannot check or attach the network ports of {}; retrying: {}",
              vm.name(),
              e.getMessage());
        }
      }
    }
  }

  private void repair(ConfiguredVm vm) throws IOException, InterruptedException {
    if (!portsByVm.containsKey(vm.name()) && mayChange(vm.name())) {
      portsByVm.put(vm.name(), portsOf(vm));
    }
    for (BridgePort port : portsByVm.getOrDefault(vm.name(), List.of())) {
      // A bridge that filters VLANs would put the port into its default VLAN.
      if (detached.containsKey(port.name())
          && isDetached(port.name())
          && Files.exists(net.resolve(port.bridge() + "/bridge"))
          && number(port.bridge(), "bridge/vlan_filtering") == 0
          && mayChange(vm.name())) {
        tools.run(port.attach());
        portsByVm.remove(vm.name());
        LOG.warn(
            "the port {} of {} had left the bridge {}; attached it again",
            port.name(),
            vm.name(),
            port.bridge());
      }
    }
  }

  private List<BridgePort> portsOf(ConfiguredVm vm) throws IOException, InterruptedException {
    if (!vm.isXen()) {
      LibvirtDriver driver = new LibvirtDriver(vm.libvirtUri());
      return tools.query(driver.activeNames()).contains(vm.domainName())
          ? tools.query(GuestPortQueries.libvirt(driver, vm.domainName()))
          : List.of();
    }
    List<BridgePort> ports = new ArrayList<>();
    var guest = tools.query(XenDriver.XL.find(vm.domainName()));
    for (String name : detached.keySet()) {
      var query = guest.flatMap(running -> GuestPortQueries.xen(running.id(), name));
      if (query.isPresent()) {
        ports.addAll(tools.query(query.get()));
      }
    }
    return ports;
  }

  /** A port is down while its hypervisor creates it, or if an administrator has disabled it. */
  private boolean isDetached(String name) {
    return !Files.exists(net.resolve(name + "/master"))
        && ((number(name, "tun_flags") & IFF_TAP) != 0 || GuestPortQueries.isXenPort(name))
        && (number(name, "flags") & IFF_UP) != 0;
  }

  private int number(String name, String file) {
    return OptionalFiles.text(net.resolve(name).resolve(file)).map(Integer::decode).orElse(0);
  }

  private boolean mayChange(ResourceId vm) {
    CoreSnapshot now = tasks.current().orElse(CoreSnapshot.NONE);
    if (!now.recent() || now.definitions().isEmpty()) {
      return false;
    }
    Definitions effective =
        EffectiveConfig.apply(now.definitions().get(), now.record(), Instant.now());
    return !now.isUnmanaged(vm, self, effective);
  }
}
