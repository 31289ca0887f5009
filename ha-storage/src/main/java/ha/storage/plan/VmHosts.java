package ha.storage.plan;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.VmHost;
import ha.api.job.VmHost.HypervisorFacts;
import ha.api.job.VmHost.InspectedImage;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest.CheckVmMemory;
import ha.api.job.VolumeRequest.CreateVm;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.Sizes;
import ha.model.message.Fix;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.vm.NetworkBridges;
import ha.vm.CpuModels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Checks the two nodes of a new VM, and chooses virtual hardware that both of them support. */
final class VmHosts {

  private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");

  private final CreateVm vm;
  private final SortedMap<NodeName, VmHost> hosts = new TreeMap<>();
  private final SortedMap<NodeName, HypervisorFacts> facts = new TreeMap<>();

  VmHosts(Preflight preflight, CreateVm vm, List<NodeName> nodes) throws Refusal {
    this.vm = vm;
    for (NodeName node : nodes) {
      VmHost host =
          preflight
              .host(node)
              .vm()
              .orElseThrow(() ->
                  unsuitable(node + " has not reported its hypervisor", Fix.hactl("upgrade")));
      hosts.put(node, host);
      facts.put(node, usable(node, host));
    }
    if (hosts.values().stream().map(VmHost::hypervisor).distinct().count() > 1) {
      throw unsuitable(
          "the nodes run different hypervisors: " + byNode(host -> host.hypervisor().text()),
          Fix.advice("boot both nodes with Xen, or both without it"));
    }
  }

  private HypervisorFacts usable(NodeName node, VmHost host) throws Refusal {
    if (!host.missingPackages().isEmpty()) {
      throw unsuitable(
          node + " lacks " + Phrases.all(host.missingPackages()),
          Fix.run("apt", "install")
              .with(host.missingPackages().toArray())
              .after("on " + node + ", run"));
    }
    String advice =
        host.hypervisor() == HypervisorType.XEN
            ? "boot the node with Xen, and check that the command xl info works"
            : "enable virtualization in the firmware, and check that libvirtd is running";
    HypervisorFacts found =
        host.facts()
            .orElseThrow(() ->
                unsuitable(
                    "%s cannot run %s guests: %s"
                        .formatted(node, host.hypervisor().text(), host.problem().orElse("")),
                    Fix.advice(advice)));
    if (found.domains().contains(vm.name().value())) {
      throw new Refusal(
          Kind.CONFLICT,
          VolumeError.VM_EXISTS,
          node + " already has a VM named '" + vm.name() + "'",
          Fix.advice("choose another name for the new VM"),
          Fix.advice(
              "remove the old VM from that node's hypervisor, for example with virsh undefine"));
    }
    requireMemory(node, found, vm.memoryBytes());
    return found;
  }

  /** A node that does not report is not checked, so that it does not prevent a resize. */
  static void requireMemory(List<HostInventory> hosts, CheckVmMemory check) throws Refusal {
    for (HostInventory host : hosts) {
      Optional<HypervisorFacts> found = host.vm().flatMap(VmHost::facts);
      if (found.isPresent() && check.nodes().contains(host.node())) {
        requireMemory(host.node(), found.get(), check.memoryBytes());
      }
    }
  }

  private static void requireMemory(NodeName node, HypervisorFacts host, long bytes)
      throws Refusal {
    if (host.memoryBytes() <= bytes) {
      throw unsuitable(
          node + " has only " + Sizes.rounded(host.memoryBytes()) + " of memory",
          Fix.advice("give the VM less memory"));
    }
  }

  HypervisorType hypervisor() {
    return hosts.firstEntry().getValue().hypervisor();
  }

  /** The older one, because a newer QEMU supports the older machine types too. */
  String machineType() {
    return facts.values().stream()
        .map(HypervisorFacts::machineType)
        .min((one, other) -> Arrays.compare(numbers(one), numbers(other)))
        .orElseThrow();
  }

  private static int[] numbers(String text) {
    return NUMBER.matcher(text).results().mapToInt(n -> Integer.parseInt(n.group())).toArray();
  }

  String cpuModel() throws Refusal {
    if (hypervisor() == HypervisorType.XEN) {
      if (vm.cpuModel().isPresent()) {
        throw Preflight.invalid("Xen has no named CPU models", "omit --cpu-model");
      }
      return "";
    }
    List<String> common = common(facts.values().stream().map(HypervisorFacts::cpuModels).toList());
    return vm.cpuModel().map(List::of).orElse(CpuModels.PREFERRED).stream()
        .filter(common::contains)
        .findFirst()
        .orElseThrow(() ->
            unsuitable(
                "the nodes do not both support "
                    + vm.cpuModel().map("the CPU model "::concat).orElse("a known CPU model"),
                Fix.advice("set --cpu-model to one of these: " + Phrases.list(common))));
  }

  String bridge() throws Refusal {
    List<String> candidates =
        common(hosts.values().stream().map(VmHost::bridges).toList()).stream()
            .filter(name -> name.matches("[\\w.-]+"))
            .filter(name -> vm.bridge().map(name::equals).orElse(!NetworkBridges.isPrivate(name)))
            .toList();
    if (candidates.size() > 1) {
      throw Preflight.invalid(
          "the nodes have several network bridges", "add --bridge " + Phrases.any(candidates));
    } else if (candidates.isEmpty()) {
      throw unsuitable(
          vm.bridge()
                  .map("the bridge %s does not exist on both nodes"::formatted)
                  .orElse("the nodes have no network bridge in common")
              + ": "
              + byNode(host -> host.bridges().isEmpty() ? "none" : Phrases.all(host.bridges())),
          Fix.advice("see \"Create a bridge\" in INSTALL.md"));
    }
    return candidates.getFirst();
  }

  private static List<String> common(List<List<String>> lists) {
    return lists.getFirst().stream().filter(lists.getLast()::contains).toList();
  }

  /** The size of the disk in the image. */
  long imageBytes(DiskImage image) throws Refusal {
    InspectedImage found =
        Optional.ofNullable(hosts.get(image.node()))
            .flatMap(VmHost::image)
            .orElseThrow(() ->
                unusable(
                    "the image is on " + image.node() + ", which gets no replica of the disk",
                    "copy the image to " + Phrases.any(hosts.keySet()) + ", and run hactl there"));
    if (found.obstacle().isPresent()) {
      throw unusable(
          "%s on %s cannot be used as a %s image, because %s"
              .formatted(image.path(), image.node(), image.format().text(), found.obstacle().get()),
          "check the path and --format, and stop what uses the image; if the image consists of"
              + " several files and you trust it, merge them with qemu-img convert");
    }
    return found.bytes();
  }

  void requireIso(String path) throws Refusal {
    List<Optional<Long>> sizes = hosts.values().stream().map(VmHost::isoBytes).distinct().toList();
    if (sizes.size() > 1 || sizes.getFirst().isEmpty()) {
      throw unusable(
          path
              + " must be the same file on both nodes: "
              + byNode(host ->
                  host.isoBytes()
                      .map(n -> n + " bytes")
                      .orElse("no such file that QEMU can reach")),
          "copy the file to the same directory on both nodes, such as /var/lib/libvirt/images");
    }
  }

  /** Only warnings, because ballooning and swap can provide more memory than is reported. */
  List<String> capacityWarnings() {
    long guests = facts.values().stream().mapToLong(HypervisorFacts::guestBytes).sum();
    List<String> warnings = new ArrayList<>();
    for (Map.Entry<NodeName, HypervisorFacts> host : facts.entrySet()) {
      long needed = guests - host.getValue().guestBytes() + vm.memoryBytes();
      if (needed > host.getValue().freeBytes()) {
        warnings.add(
            "%s has %s of free memory, but would need %s to run all VMs after a failover."
                .formatted(
                    host.getKey(),
                    Sizes.rounded(host.getValue().freeBytes()),
                    Sizes.rounded(needed)));
      }
    }
    return warnings;
  }

  private String byNode(Function<VmHost, String> value) {
    return String.join(
        "; ",
        hosts.entrySet().stream()
            .map(host -> host.getKey() + " has " + value.apply(host.getValue()))
            .toList());
  }

  private static Refusal unsuitable(String message, Fix fix) {
    return new Refusal(Kind.REFUSED, VolumeError.VM_HOST_UNSUITABLE, message, fix);
  }

  private static Refusal unusable(String message, String advice) {
    return new Refusal(Kind.REFUSED, VolumeError.VM_SOURCE_UNUSABLE, message, Fix.advice(advice));
  }
}
