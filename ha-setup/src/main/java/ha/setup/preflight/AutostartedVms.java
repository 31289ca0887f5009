package ha.setup.preflight;

import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.system.OptionalFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds VMs that start automatically at boot, and could therefore run on two nodes. */
final class AutostartedVms {
  /** The connection URI of each libvirt driver, by the directory of its autostart links. */
  private static final Map<String, String> LIBVIRT =
      Map.of("qemu", "qemu:///system", "libxl", "xen:///system", "lxc", "lxc:///system");

  /** A section header such as {@code vm: 100}. */
  private static final Pattern PROXMOX = Pattern.compile("(?m)^(vm|ct):\\s*(\\d+)");

  private AutostartedVms() {}

  /** Reports only the VMs that are cluster resources. */
  static List<PreflightIssue> of(FactSource source, List<Primitive> resources) {
    Set<String> managed = new HashSet<>();
    for (Primitive resource : resources) {
      if (resource.agent().has(AgentTrait.VIRTUAL_MACHINE)) {
        Map<String, String> given = AttributeSet.withoutRule(resource.parameters());
        String config = AgentTrait.VIRTUAL_MACHINE.parameter(resource).orElse("");
        managed.add(plain(Path.of(config)));
        managed.add(given.getOrDefault("name", resource.id().value()));
      }
    }
    List<PreflightIssue> found = new ArrayList<>();
    for (Path link : source.in("/etc/xen/auto")) {
      if (managed.contains(plain(link))
          || managed.contains(plain(OptionalFiles.target(link).orElse(link)))) {
        found.add(twice("xendomains", plain(link), "rm /etc/xen/auto/" + last(link)));
      }
    }
    LIBVIRT.forEach((driver, address) -> {
      for (Path link : source.in("/etc/libvirt/" + driver + "/autostart")) {
        String name = plain(link);
        if (link.toString().endsWith(".xml") && managed.contains(name)) {
          String remedy = "virsh -c " + address + " autostart --disable " + name;
          found.add(twice("libvirt", name, remedy));
        }
      }
    });
    source.text("/etc/pve/ha/resources.cfg").stream()
        .flatMap(text -> PROXMOX.matcher(text).results())
        .map(guest -> guest.group(1) + ":" + guest.group(2))
        .forEach(guest ->
            found.add(
                PreflightIssue.warns(
                    SetupCode.OTHER_MANAGER_ACTIVE,
                    "Proxmox HA keeps " + guest + " running on one of its nodes",
                    "ha-manager remove " + guest + " (if this cluster should manage the guest)")));
    return found;
  }

  private static PreflightIssue twice(String who, String name, String remedy) {
    String cause = who + " starts the virtual machine " + name + " at boot";
    return PreflightIssue.refuses(
        SetupCode.STARTED_AT_BOOT,
        cause + "; the cluster would start it too, possibly on another node",
        remedy);
  }

  private static String last(Path path) {
    return String.valueOf(path.getFileName());
  }

  private static String plain(Path path) {
    return last(path).replaceFirst("\\.(cfg|xml|conf|hvm)$", "");
  }
}
