package ha.setup.preflight;

import ha.host.drbd.DrbdDriver;
import ha.host.lvm.LvmDriver;
import ha.host.xen.XenDriver;
import ha.model.system.HostPackages;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.NetworkBridges;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports what a server needs to run VMs. It never stops a setup, because VMs are optional. */
public final class VmReadiness {
  private static final Pattern CPU_FLAG = Pattern.compile("(?m)^flags\\s*:.*\\b(vmx|svm)\\b");

  /** In raw output, empty columns leave only their separators. */
  private static final Pattern BLANK_DISK =
      Pattern.compile("(?m)^(/dev/(?!zram|drbd)\\S+) disk 0 0 [1-9]\\d* *$");

  private static final Pattern RED_HAT = Pattern.compile("(?m)^ID(_LIKE)?=.*\\brhel\\b");

  private final FactSource source;
  private final List<String> found = new ArrayList<>();
  private final List<String> advice = new ArrayList<>();
  private final List<String> packages = new ArrayList<>();

  private VmReadiness(FactSource source) {
    this.source = source;
  }

  /** The lines to print for this server. */
  public static List<String> here() {
    return of(FactSource.here());
  }

  static List<String> of(FactSource source) {
    return new VmReadiness(source).report();
  }

  private List<String> report() {
    hypervisor();
    firmware();
    storage();
    bridge();
    tools();
    List<String> lines = new ArrayList<>();
    if (!found.isEmpty()) {
      lines.add("Found for virtual machines: " + String.join("; ", found) + ".");
    }
    if (!advice.isEmpty()) {
      lines.add("Only if this cluster will run virtual machines:");
      advice.forEach(line -> lines.add("  " + line));
    }
    return lines;
  }

  /** The advice about the hypervisor and the packages, including those for a NAS. */
  static List<String> missingSoftware(FactSource source) {
    VmReadiness check = new VmReadiness(source);
    check.hypervisor();
    check.require("vgs", "lvm2");
    check.require("restic", "restic");
    check.require("mount.nfs", "nfs-common");
    check.tools();
    return check.advice;
  }

  private void tools() {
    require(DrbdDriver.ADMIN, "drbd-utils");
    require("qemu-img", "qemu-utils");
    require("xorrisofs", "xorriso");

    if (!packages.isEmpty()) {
      String install = usesDnf() ? "dnf install " : "apt install ";
      advice.addFirst(
          "Install the missing packages: "
              + install
              + packages.stream().map(this::packageName).collect(Collectors.joining(" ")));
    }
  }

  /** Whether this server is a Xen dom0. */
  public static boolean isXenHost() {
    return isXenHost(FactSource.here());
  }

  static boolean isXenHost(FactSource source) {
    return source.text("/proc/xen/capabilities").orElse("").contains("control_d");
  }

  private void hypervisor() {
    if (isXenHost(source)) {
      found.add("Xen dom0");
      require(XenDriver.PROGRAM, "xen-utils-common");
      return;
    }
    if (Files.exists(source.at("/dev/kvm"))) {
      found.add("KVM");
    } else if (CPU_FLAG.matcher(source.text("/proc/cpuinfo").orElse("")).find()) {
      advice.add(
          "/dev/kvm is missing. Run modprobe kvm_intel or modprobe kvm_amd. If that fails, enable"
              + " virtualization in the firmware.");
    } else {
      advice.add("The CPU has no vmx or svm flag. Enable virtualization in the firmware.");
    }
    if (!Files.exists(source.at("/usr/libexec/qemu-kvm"))) {
      require("qemu-system-x86_64", "qemu-system-x86");
    }
    // Debian has the daemon's program and its service files in separate packages.
    if (Stream.of("libvirtd", "virtqemud")
        .noneMatch(unit -> Files.exists(source.at("/lib/systemd/system/" + unit + ".service")))) {
      packages.add("libvirt-daemon-system");
    }
    if (Files.isSymbolicLink(
        source.at("/etc/systemd/system/multi-user.target.wants/libvirt-guests.service"))) {
      advice.add(
          "libvirt-guests can start and stop VMs without the cluster. Run: systemctl disable"
              + " libvirt-guests");
    }
  }

  private void firmware() {
    List<String> missing =
        Stream.of(FirmwarePackage.OVMF, FirmwarePackage.SWTPM, FirmwarePackage.SWTPM_TOOLS)
            .filter(wanted -> !Files.exists(source.at(wanted.file())))
            .map(FirmwarePackage::debianName)
            .toList();
    if (!missing.isEmpty() && isInstalled("apt") && !isXenHost(source)) {
      advice.add("For guests with UEFI or a TPM, run: apt install " + String.join(" ", missing));
    }
  }

  private void storage() {
    try {
      if (require("vgs", "lvm2")) {
        List<String> groups = source.query(LvmDriver.groupsWithFreeSpace());
        if (!groups.isEmpty()) {
          found.add("free space in volume group " + String.join(", ", groups));
          return;
        }
      }
      List<String> disks = blankDisks(source);
      if (disks.isEmpty()) {
        advice.add("No volume group with free space and no blank disk was found. Add a disk.");
      } else {
        found.add("no partitions or file system on " + String.join(", ", disks));
      }
    } catch (FactSource.ToolFailure e) {
      advice.add("The storage was not checked: " + e.getMessage() + "; " + e.remedy());
    }
  }

  static List<String> blankDisks(FactSource source) throws FactSource.ToolFailure {
    String columns = "NAME,TYPE,RO,RM,SIZE,FSTYPE,PTTYPE,MOUNTPOINT";
    return firstColumn(BLANK_DISK, source.output("lsblk", "-bdnpro", columns));
  }

  static List<String> bridges(FactSource source) {
    return source.in("/sys/class/net").stream()
        .filter(device -> Files.isDirectory(device.resolve("bridge")))
        .map(Path::getFileName)
        .map(String::valueOf)
        .filter(name -> !NetworkBridges.isPrivate(name))
        .toList();
  }

  private void bridge() {
    List<String> bridges = bridges(source);
    if (bridges.isEmpty()) {
      advice.add(
          "There is no network bridge for VMs. See \"Create a bridge\" in docs/guides/install.md.");
    } else {
      found.add("bridge " + String.join(", ", bridges));
    }
  }

  /** Looks for the file instead of running it, so that a slow program is never called missing. */
  private boolean require(String program, String aptPackage) {
    boolean installed = isInstalled(program);
    if (!installed) {
      packages.add(aptPackage);
    }
    return installed;
  }

  private boolean isInstalled(String program) {
    return isInstalled(source, program);
  }

  public static boolean isInstalledHere(String program) {
    return isInstalled(FactSource.here(), program);
  }

  private static boolean isInstalled(FactSource source, String program) {
    return Stream.of("/usr/sbin/", "/usr/bin/", "/sbin/", "/usr/local/sbin/", "/usr/local/bin/")
        .anyMatch(directory -> Files.exists(source.at(directory + program)));
  }

  private String packageName(String debianName) {
    if (!usesDnf()) {
      return debianName;
    }
    return source.text("/etc/os-release").filter(RED_HAT.asPredicate()).isPresent()
        ? HostPackages.onRedHat(debianName)
        : HostPackages.onFedora(debianName);
  }

  private boolean usesDnf() {
    return isInstalled("dnf") && !isInstalled("apt");
  }

  private static List<String> firstColumn(Pattern row, String output) {
    return row.matcher(output).results().map(match -> match.group(1)).toList();
  }
}
