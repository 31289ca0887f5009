package ha.api.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.ownership.DiskLocation;
import ha.model.vm.BootFirmware;
import ha.model.vm.DiskImage;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.HypervisorType;
import ha.model.vm.UefiFirmware;
import ha.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node's hypervisor, bridges and files, for the preflight checks of a new VM.
 *
 * @param missingPackages the Debian packages that it lacks for this VM
 * @param problem why the hypervisor cannot be used, as the end of a sentence
 * @param image the result for the image, on the node that has it
 * @param isoBytes the size of the installation medium, if the node has that file
 * @param images the results for {@link VmQuery#images}, by disk
 * @param disks the disks of {@link VmQuery#vmRecord} that its {@code raw} settings add
 * @param running the names of all running guests; absent if unknown
 */
public record VmHost(
    HypervisorType hypervisor,
    List<String> missingPackages,
    Optional<String> problem,
    Optional<HypervisorFacts> facts,
    List<String> bridges,
    Optional<InspectedImage> image,
    Optional<Long> isoBytes,
    SortedMap<String, InspectedImage> images,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<String>> running,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DiskLocation> disks) {
  /** A report with at most one image. */
  public VmHost(
      HypervisorType hypervisor,
      List<String> missingPackages,
      Optional<String> problem,
      Optional<HypervisorFacts> facts,
      List<String> bridges,
      Optional<InspectedImage> image,
      Optional<Long> isoBytes) {
    this(
        hypervisor,
        missingPackages,
        problem,
        facts,
        bridges,
        image,
        isoBytes,
        new TreeMap<>(),
        Optional.empty(),
        List.of());
  }

  public VmHost {
    missingPackages = List.copyOf(missingPackages);
    bridges = List.copyOf(bridges);
    images = FixedMap.copyOf(images);
    disks = List.copyOf(disks);
  }

  /**
   * The parts of a request that a node must check.
   *
   * @param hypervisor absent: Xen in a dom0, otherwise KVM
   * @param cpuModel the model that the user requested
   * @param images the images of the new disks, by disk
   * @param xenType absent: {@code hvm} with an ISO, otherwise {@code pvh}
   * @param vmRecord if present, the node reports only whether it could start this VM
   */
  public record VmQuery(
      Optional<HypervisorType> hypervisor,
      Optional<DiskImage> image,
      Optional<String> iso,
      boolean cloudInit,
      Optional<String> cpuModel,
      SortedMap<String, DiskImage> images,
      Optional<String> xenType,
      Optional<VmRecord> vmRecord) {
    public VmQuery {
      images = FixedMap.copyOf(images);
    }

    public static VmQuery validationOf(VmRecord vm) {
      return new VmQuery(
          Optional.of(vm.hypervisor()),
          Optional.empty(),
          Optional.empty(),
          false,
          Optional.empty(),
          new TreeMap<>(),
          Optional.empty(),
          Optional.of(vm));
    }

    /** A query for a guest that boots from a boot sector, which needs an HVM domain on Xen. */
    public static VmQuery forBiosGuest(Optional<HypervisorType> hypervisor) {
      return new VmQuery(
          hypervisor,
          Optional.empty(),
          Optional.empty(),
          false,
          Optional.empty(),
          new TreeMap<>(),
          Optional.of("hvm"),
          Optional.empty());
    }

    /** A query that leaves the CPU model to the cluster. */
    public VmQuery(
        Optional<HypervisorType> hypervisor,
        Optional<DiskImage> image,
        Optional<String> iso,
        boolean cloudInit) {
      this(
          hypervisor,
          image,
          iso,
          cloudInit,
          Optional.empty(),
          new TreeMap<>(),
          Optional.empty(),
          Optional.empty());
    }
  }

  /**
   * The hypervisor's own report.
   *
   * @param machineType QEMU's newest versioned machine type; empty for Xen
   * @param cpuModels the named CPU models that can run here; empty for Xen
   * @param guestBytes the memory of the running VMs
   * @param cpuFeatures the optional CPU features that a guest can get here
   * @param hostUuid libvirt's host identifier, which must differ between migration hosts
   * @param firmwarePackages those that are installed
   * @param otherFirmware the UEFI firmware that libvirt lists; absent if Debian's is installed
   */
  public record HypervisorFacts(
      List<String> domains,
      String machineType,
      List<String> cpuModels,
      long memoryBytes,
      long freeBytes,
      long guestBytes,
      List<String> cpuFeatures,
      Optional<String> hostUuid,
      List<FirmwarePackage> firmwarePackages,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<UefiFirmware> otherFirmware) {

    public HypervisorFacts {
      domains = List.copyOf(domains);
      cpuModels = List.copyOf(cpuModels);
      cpuFeatures = List.copyOf(cpuFeatures);
      firmwarePackages = List.copyOf(firmwarePackages);
    }

    /** The UEFI firmware for a new VM. */
    public Optional<UefiFirmware> firmware() {
      return firmwarePackages.contains(FirmwarePackage.OVMF)
          ? Optional.of(UefiFirmware.DEBIAN)
          : otherFirmware;
    }
  }

  /**
   * A disk image.
   *
   * @param bytes the size of the disk that it contains
   * @param obstacle why it cannot be copied, as the end of a sentence
   * @param firmware present if only this one can boot the disk
   */
  public record InspectedImage(
      long bytes,
      Optional<String> obstacle,
      Optional<String> warning,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<BootFirmware> firmware) {
    public InspectedImage(long bytes, Optional<String> obstacle, Optional<String> warning) {
      this(bytes, obstacle, warning, Optional.empty());
    }

    public InspectedImage(long bytes, Optional<String> obstacle) {
      this(bytes, obstacle, Optional.empty());
    }
  }
}
