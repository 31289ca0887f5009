package ha.storage.host;

import ha.agents.guest.StartCheck;
import ha.api.job.VmHost.HypervisorFacts;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.vm.CpuModels;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The {@code virsh} commands of jobs. */
record LibvirtTools(StorageTools tools) {
  private static final Pattern MACHINE = Pattern.compile("<machine>([\\w.-]+)</machine>");
  private static final Pattern USABLE_CPU =
      Pattern.compile("<model usable='yes'[^>]*>([\\w.-]+)</model>");
  private static final Pattern DISK = Pattern.compile("(?s)<disk (.*?)</disk>");
  private static final Pattern RAW = Pattern.compile("<driver [^>]*type='raw'");
  private static final Pattern SOURCE = Pattern.compile("<source dev='([^']+)'");
  private static final Pattern GUEST_KIB = Pattern.compile("balloon\\.maximum=(\\d{1,15})");
  private static final Pattern TOTAL_KIB = Pattern.compile("MemTotal: *(\\d{1,15})");
  private static final Pattern AVAILABLE_KIB = Pattern.compile("MemAvailable: *(\\d{1,15})");

  /** Only the {@code candidates} among the CPU models are verified, because each costs a call. */
  HypervisorFacts facts(HypervisorType type, List<String> candidates)
      throws IOException, InterruptedException {
    String capabilities =
        virsh("domcapabilities", "--virttype=" + type.text(), "--arch=x86_64", "--machine=q35");
    String memory = tools.host().read("/proc/meminfo").orElse("");
    List<String> models = new ArrayList<>();
    for (String model : StorageTools.found(USABLE_CPU, capabilities).toList()) {
      if (!candidates.contains(model) || acceptsCpu(type, model)) {
        models.add(model);
      }
    }
    return new HypervisorFacts(
        words(virsh("list", "--all", "--name")),
        StorageTools.found(MACHINE, capabilities)
            .findFirst()
            .orElseThrow(() -> new IOException("virsh domcapabilities reports no machine type")),
        models,
        StorageTools.sum(TOTAL_KIB, memory) << 10,
        StorageTools.sum(AVAILABLE_KIB, memory) << 10,
        StorageTools.sum(GUEST_KIB, virsh("domstats", "--balloon", "--list-active", "--nowait"))
            << 10,
        CpuModels.features(capabilities),
        new StartCheck(tools.host()).state(type).uuid(),
        firmwarePackages());
  }

  private List<FirmwarePackage> firmwarePackages() throws IOException, InterruptedException {
    List<FirmwarePackage> installed = new ArrayList<>();
    for (FirmwarePackage candidate : FirmwarePackage.values()) {
      if (!tools.host().list(candidate.file()).isEmpty()) {
        installed.add(candidate);
      }
    }
    return installed;
  }

  /**
   * QEMU decides which models are listed as usable. A start or migration is checked against
   * libvirt's own definition of the model, which can require more features.
   */
  private boolean acceptsCpu(HypervisorType type, String model) throws InterruptedException {
    return tools.succeeds(
        "sh",
        "-c",
        "printf %s \"$0\" | \"$@\"",
        CpuModels.element(model),
        "virsh",
        "--connect=qemu:///system",
        "hypervisor-cpu-compare",
        "--error",
        "--file=/dev/stdin",
        "--virttype=" + type.text(),
        "--arch=x86_64",
        "--machine=q35");
  }

  /** QEMU does not notice that a block device has grown. Xen does. */
  void reportNewSize(ManagedVolume volume) throws IOException, InterruptedException {
    if (!tools.host().hasProgram("virsh")) {
      return;
    }
    for (String uuid : words(virsh("list", "--uuid"))) {
      for (String path : plainDisks(virsh("dumpxml", uuid))) {
        if (volume.isAt(path)) {
          String bytes = tools.query("blockdev", "--getsize64", path).strip();
          virsh("blockresize", uuid, path, bytes + "B");
        }
      }
    }
  }

  /** With a format such as qcow2 or LUKS, the guest's disk is not as large as its device. */
  static List<String> plainDisks(String domainXml) {
    return StorageTools.found(DISK, domainXml)
        .filter(disk ->
            RAW.matcher(disk).find() && !disk.contains("<encryption") && !disk.contains("<slices"))
        .flatMap(disk -> StorageTools.found(SOURCE, disk))
        .toList();
  }

  private String virsh(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("virsh", "--connect=qemu:///system", "--quiet"));
    command.addAll(List.of(arguments));
    return tools.query(command);
  }

  private static List<String> words(String text) {
    return Pattern.compile("\\s+").splitAsStream(text).filter(word -> !word.isEmpty()).toList();
  }
}
