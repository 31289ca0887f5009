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
import java.util.stream.Stream;

/** The files of cloud-init's NoCloud data source. They are JSON, which is valid YAML. */
public record CloudInitFiles(VmRecord vm) {
  static final String META_DATA = "meta-data";
  static final String USER_DATA = "user-data";
  static final String NETWORK_CONFIG = "network-config";
  static final String HEADER = "#cloud-config\n";
  static final String DHCP_IDENTIFIER = "dhcp-identifier";

  /** The file name has part of the UUID, so that it cannot be somebody else's file. */
  static String path(HypervisorType hypervisor, ResourceId name, String uuid) {
    String directory = hypervisor == HypervisorType.XEN ? "xen" : "libvirt";
    return "/var/lib/" + directory + "/images/" + name + "-seed-" + uuid.substring(0, 8) + ".iso";
  }

  public CloudInitSeed seed() {
    return seed(false);
  }

  CloudInitSeed seed(boolean copy) {
    SortedMap<String, String> files = new TreeMap<>();
    // With another instance ID, cloud-init would treat the next boot as a first boot.
    files.put(
        META_DATA, text(Map.of("instance-id", vm.uuid(), "local-hostname", vm.name().value())));
    files.put(USER_DATA, HEADER + text(userData()));
    vm.attached(DeviceType.NETWORK).stream()
        .findFirst()
        .map(first -> networkConfig(first, copy))
        .ifPresent(text -> files.put(NETWORK_CONFIG, text));
    return new CloudInitSeed(path(vm.hypervisor(), vm.name(), vm.uuid()), files);
  }

  /**
   * {@code copy} is for a guest that shares its machine ID, which is its default DHCP identifier.
   */
  String networkConfig(VmDevice network, boolean copy) {
    Map<String, Object> nic = nic(network);
    if (copy) {
      nic.put(DHCP_IDENTIFIER, "mac");
    }
    return text(Map.of("version", 2, "ethernets", Map.of("nic0", nic)));
  }

  /** Mistakes that leave the guest without a network. Older versions accepted them. */
  public List<String> warnings() {
    String[] address = vm.spec().value("cloud-init.address").orElse("").split("/", 2);
    boolean ipv6 = address[0].contains(":");
    if (vm.spec()
        .value("cloud-init.gateway")
        .filter(via -> via.contains(":") != ipv6)
        .isPresent()) {
      return List.of(
          "The guest cannot use its gateway, which has another IP version than its address.");
    }
    int hostBits = ipv6 || address.length < 2 ? 0 : 32 - Integer.parseInt(address[1]);
    return hostBits > 1
            && Stream.of(BigInteger.ZERO, BigInteger.ONE)
                .anyMatch(step -> number(address[0]).add(step).getLowestSetBit() >= hostBits)
        ? List.of(
            address[0] + " is the first or last address of its network, which a guest cannot use.")
        : List.of();
  }

  Map<String, Object> userData() {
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
  static String text(Map<String, Object> data) {
    return Json.text(new TreeMap<>(data)).replaceAll("[\\x{FFFE}\\x{FFFF}]", "") + "\n";
  }
}
