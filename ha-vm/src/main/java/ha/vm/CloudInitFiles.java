package ha.vm;

import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files of cloud-init's NoCloud data source. They are JSON, which is valid YAML. */
public record CloudInitFiles(VmRecord vm) {
  /** The file name has part of the UUID, so that it cannot be somebody else's file. */
  static String path(HypervisorType hypervisor, ResourceId name, String uuid) {
    String directory = hypervisor == HypervisorType.XEN ? "xen" : "libvirt";
    return "/var/lib/" + directory + "/images/" + name + "-seed-" + uuid.substring(0, 8) + ".iso";
  }

  public CloudInitSeed seed() {
    SortedMap<String, String> files = new TreeMap<>();
    // With another instance ID, cloud-init would treat the next boot as a first boot.
    files.put(
        "meta-data", text(Map.of("instance-id", vm.uuid(), "local-hostname", vm.name().value())));
    files.put("user-data", "#cloud-config\n" + text(userData()));
    vm.attached(DeviceType.NETWORK).stream()
        .findFirst()
        .map(first -> text(Map.of("version", 2, "ethernets", Map.of("nic0", nic(first)))))
        .ifPresent(text -> files.put("network-config", text));
    return new CloudInitSeed(path(vm.hypervisor(), vm.name(), vm.uuid()), files);
  }

  private Map<String, Object> userData() {
    Map<String, Object> data = new TreeMap<>(Map.of("ssh_pwauth", false));
    Optional<String> user = vm.spec().value("cloud-init.user");
    user.ifPresent(name -> data.put("user", Map.of("name", name)));
    if (user.equals(Optional.of("root"))) {
      // By default, cloud-init gives root's keys a forced command that refuses the login.
      data.put("disable_root", false);
    }
    List<String> keys = vm.spec().list("cloud-init.ssh-keys");
    if (!keys.isEmpty()) {
      data.put("ssh_authorized_keys", keys);
    }
    return data;
  }

  private Map<String, Object> nic(VmDevice network) {
    Map<String, Object> nic = new TreeMap<>();
    nic.put("match", Map.of("macaddress", network.address()));
    // Without netplan, cloud-init would take the key of this entry for the interface name.
    nic.put("set-name", "eth0");
    Optional<String> address = vm.spec().value("cloud-init.address");
    if (address.isPresent()) {
      nic.put("addresses", List.of(address.get()));
      vm.spec()
          .value("cloud-init.gateway")
          .ifPresent(via -> nic.put("routes", List.of(route(address.get(), via))));
    } else {
      nic.put("dhcp4", true);
    }
    List<String> nameServers = vm.spec().list("cloud-init.dns");
    if (!nameServers.isEmpty()) {
      nic.put("nameservers", Map.of("addresses", nameServers));
    }
    return nic;
  }

  /** The kernel rejects a gateway outside the subnet unless the route is marked as on-link. */
  private static Map<String, Object> route(String address, String gateway) {
    Map<String, Object> route =
        new TreeMap<>(Map.of("to", gateway.contains(":") ? "::/0" : "0.0.0.0/0", "via", gateway));
    String[] parts = address.split("/", 2);
    int hostBits = (address.contains(":") ? 128 : 32) - Integer.parseInt(parts[1]);
    if (number(parts[0]).xor(number(gateway)).bitLength() > hostBits) {
      route.put("on-link", true);
    }
    return route;
  }

  private static BigInteger number(String address) {
    return new BigInteger(1, InetAddress.ofLiteral(address).getAddress());
  }

  /** Unlike JSON, YAML forbids these two characters. Only the comment of a key can have them. */
  private static String text(Map<String, Object> data) {
    return Json.text(new TreeMap<>(data)).replaceAll("[\\x{FFFE}\\x{FFFF}]", "") + "\n";
  }
}
