package ha.storage.vm;

import ha.api.job.CloudInitSettings;
import ha.model.json.Json;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.HypervisorType;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files of cloud-init's NoCloud data source. They are JSON, which is valid YAML. */
public record CloudInitFiles(
    HypervisorType hypervisor, String name, String id, CloudInitSettings settings) {

  /** The file name has part of the ID, so that it cannot be somebody else's file. */
  public CloudInitSeed seed() {
    String directory = hypervisor == HypervisorType.XEN ? "xen" : "libvirt";
    SortedMap<String, String> files = new TreeMap<>();
    // With another instance ID, cloud-init would treat the next boot as a first boot.
    files.put("meta-data", text(Map.of("instance-id", NewDomain.uuid(id), "local-hostname", name)));
    files.put("user-data", "#cloud-config\n" + text(userData()));
    files.put("network-config", text(Map.of("version", 2, "ethernets", Map.of("nic0", nic()))));
    return new CloudInitSeed(
        "/var/lib/" + directory + "/images/" + name + "-seed-" + id.substring(0, 8) + ".iso",
        files);
  }

  private Map<String, Object> userData() {
    Map<String, Object> data = new TreeMap<>(Map.of("ssh_pwauth", false));
    settings.user().ifPresent(user -> data.put("user", Map.of("name", user)));
    if (!settings.sshKeys().isEmpty()) {
      data.put("ssh_authorized_keys", settings.sshKeys());
    }
    return data;
  }

  private Map<String, Object> nic() {
    Map<String, Object> nic = new TreeMap<>();
    nic.put("match", Map.of("macaddress", NewDomain.macAddress(hypervisor, id)));
    // Without netplan, cloud-init would take the key of this entry for the interface name.
    nic.put("set-name", "eth0");
    settings
        .address()
        .ifPresentOrElse(
            address -> nic.put("addresses", List.of(address)), () -> nic.put("dhcp4", true));
    settings
        .gateway()
        .ifPresent(via ->
            nic.put(
                "routes",
                List.of(
                    new TreeMap<>(
                        Map.of("to", via.contains(":") ? "::/0" : "0.0.0.0/0", "via", via)))));
    if (!settings.nameServers().isEmpty()) {
      nic.put("nameservers", Map.of("addresses", settings.nameServers()));
    }
    return nic;
  }

  private static String text(Map<String, Object> data) {
    return Json.text(new TreeMap<>(data)) + "\n";
  }
}
