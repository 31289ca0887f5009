package ha.vm.host;

import ha.agents.guest.DiskLocator;
import ha.agents.xen.XenQueries;
import ha.api.job.VmHost;
import ha.api.job.VmHost.HypervisorFacts;
import ha.api.job.VmHost.InspectedImage;
import ha.api.job.VmHost.VmQuery;
import ha.host.domain.CpuModels;
import ha.host.domain.XenRenderer;
import ha.host.libvirt.LibvirtDriver;
import ha.host.xen.Domain;
import ha.host.xen.XenDriver;
import ha.host.xen.XenInfo;
import ha.model.NodeName;
import ha.model.ownership.DiskLocation;
import ha.model.ownership.VmDiskSource;
import ha.model.system.HostPackages;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmRecord;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.vm.image.ImageTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Inspects a node's hypervisor, bridges and files for a new VM. It changes nothing. */
public record VmHostInspector(StorageTools tools, NodeName node, VmQuery query) {
  private static final String LIBVIRT = "libvirt-daemon-system";

  public VmHost inspect() throws IOException, InterruptedException {
    boolean dom0 = tools.host().read("/proc/xen/capabilities").orElse("").contains("control_d");
    HypervisorType type = query.hypervisor().orElse(dom0 ? HypervisorType.XEN : HypervisorType.KVM);
    if (type == HypervisorType.KVM && dom0) {
      return onlyProblem(HypervisorType.XEN, Optional.of("a Xen host has no KVM"), List.of());
    }
    if (query.vmRecord().isPresent()) {
      VmRecord vm = query.vmRecord().get();
      DiskLocator locator = new DiskLocator(Path.of("/"));
      return onlyProblem(
          type,
          VmStepRunner.obstacle(tools.host(), vm),
          VmDiskSource.of(vm.name(), vm.spec()).flatMap(locator::locate).orElse(List.of()));
    }
    Optional<DiskImage> image = query.image().flatMap(file -> file.on(node));
    List<String> missing = missingPackages(type, image.isPresent() || !query.images().isEmpty());
    Optional<String> problem = Optional.empty();
    Optional<HypervisorFacts> facts = Optional.empty();
    if (type == HypervisorType.KVM && !tools.succeeds("test", "-c", "/dev/kvm")) {
      problem = Optional.of("/dev/kvm does not exist");
    } else if (!missing.contains(LIBVIRT)) {
      try {
        facts =
            Optional.of(
                type == HypervisorType.XEN
                    ? xen()
                    : new LibvirtTools(tools)
                        .facts(type, query.cpuModel().map(List::of).orElse(CpuModels.PREFERRED)));
      } catch (IOException e) {
        problem = Optional.of(String.valueOf(e.getMessage()));
      }
    }
    return new VmHost(
        type,
        missing,
        problem,
        facts,
        bridges(),
        image.isPresent() && missing.isEmpty()
            ? Optional.of(new ImageTools(tools, image.get()).inspectForVm())
            : Optional.empty(),
        isoBytes(type),
        missing.isEmpty() ? images() : new TreeMap<>(),
        dom0 ? facts.map(HypervisorFacts::domains) : runningInLibvirt(),
        List.of());
  }

  /** Emulated guests also run on a host without KVM. */
  private Optional<List<String>> runningInLibvirt() throws InterruptedException {
    try {
      return Optional.of(
          tools.host().hasProgram(LibvirtDriver.PROGRAM)
              ? new LibvirtTools(tools).running()
              : List.of());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static VmHost onlyProblem(
      HypervisorType type, Optional<String> problem, List<DiskLocation> disks) {
    return new VmHost(
        type,
        List.of(),
        problem,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty(),
        disks);
  }

  private SortedMap<String, InspectedImage> images() throws IOException, InterruptedException {
    SortedMap<String, InspectedImage> found = new TreeMap<>();
    for (Map.Entry<String, DiskImage> image : query.images().entrySet()) {
      found.put(image.getKey(), new ImageTools(tools, image.getValue()).inspectForVm());
    }
    return found;
  }

  private List<String> missingPackages(HypervisorType type, boolean hasImage)
      throws IOException, InterruptedException {
    StorageHost host = tools.host();
    List<String> missing = new ArrayList<>();
    if (type != HypervisorType.XEN && !host.hasProgram(LibvirtDriver.PROGRAM)) {
      missing.addAll(List.of(LIBVIRT, "qemu-system-x86"));
    }
    if (type == HypervisorType.XEN) {
      boolean pvh = query.xenType().map("pvh"::equals).orElse(query.iso().isEmpty());
      if (pvh && !tools.succeeds("test", "-f", XenRenderer.BOOT_LOADER)) {
        missing.add(HostPackages.PVH_LOADER);
      } else if (!pvh && XenQueries.lacksDeviceModel(host)) {
        missing.add(HostPackages.XEN_QEMU);
      }
    }
    if (hasImage && !host.hasProgram("qemu-img")) {
      missing.add("qemu-utils");
    }
    if (query.cloudInit() && !host.hasProgram("xorrisofs")) {
      missing.add("xorriso");
    }
    return missing;
  }

  private HypervisorFacts xen() throws IOException, InterruptedException {
    XenInfo info = tools.query(XenDriver.XL.info());
    List<Domain> guests =
        tools.query(XenDriver.XL.domains()).stream().filter(domain -> domain.id() != 0).toList();
    return new HypervisorFacts(
        guests.stream().map(Domain::name).toList(),
        "",
        List.of(),
        info.totalMib().orElse(0L) << 20,
        info.freeMib().orElse(0L) << 20,
        guests.stream().mapToLong(Domain::memoryMib).sum() << 20,
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty());
  }

  private List<String> bridges() throws IOException, InterruptedException {
    List<String> bridges = new ArrayList<>();
    for (String device : tools.host().list("/sys/class/net")) {
      if (!tools.host().list("/sys/class/net/" + device + "/bridge").isEmpty()) {
        bridges.add(device);
      }
    }
    return bridges.stream().sorted().toList();
  }

  /** libvirt gives the file to QEMU's unprivileged user, but not the directories above it. */
  Optional<Long> isoBytes(HypervisorType type) throws IOException, InterruptedException {
    String path = query.iso().map(LibraryImage::resolve).orElse("");
    String user = type == HypervisorType.XEN ? "0" : "65534";
    return !path.isEmpty()
            && tools.succeeds(
                "setpriv",
                "--reuid=" + user,
                "--regid=" + user,
                "--clear-groups",
                "test",
                "-f",
                path)
        ? Optional.of(Long.valueOf(tools.query("stat", "-L", "-c", "%s", "--", path).strip()))
        : Optional.empty();
  }
}
