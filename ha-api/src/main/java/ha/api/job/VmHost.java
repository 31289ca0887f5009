package ha.api.job;

import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import java.util.List;
import java.util.Optional;

/**
 * A node's hypervisor, bridges and files, for the preflight checks of a new VM.
 *
 * @param missingPackages the Debian packages that it lacks for this VM
 * @param problem why the hypervisor cannot be used, as the end of a sentence
 * @param image the result for the image, on the node that has it
 * @param isoBytes the size of the installation medium, if the node has that file
 */
public record VmHost(
    HypervisorType hypervisor,
    List<String> missingPackages,
    Optional<String> problem,
    Optional<HypervisorFacts> facts,
    List<String> bridges,
    Optional<InspectedImage> image,
    Optional<Long> isoBytes) {

  public VmHost {
    missingPackages = List.copyOf(missingPackages);
    bridges = List.copyOf(bridges);
  }

  /**
   * The parts of a request that a node must check.
   *
   * @param hypervisor absent: Xen in a dom0, otherwise KVM
   * @param cpuModel the model that the user requested
   */
  public record VmQuery(
      Optional<HypervisorType> hypervisor,
      Optional<DiskImage> image,
      Optional<String> iso,
      boolean cloudInit,
      Optional<String> cpuModel) {
    /** A query that leaves the CPU model to the cluster. */
    public VmQuery(
        Optional<HypervisorType> hypervisor,
        Optional<DiskImage> image,
        Optional<String> iso,
        boolean cloudInit) {
      this(hypervisor, image, iso, cloudInit, Optional.empty());
    }
  }

  /**
   * The hypervisor's own report.
   *
   * @param machineType QEMU's newest versioned machine type; empty for Xen
   * @param cpuModels the named CPU models that can run here; empty for Xen
   * @param guestBytes the memory of the running VMs
   */
  public record HypervisorFacts(
      List<String> domains,
      String machineType,
      List<String> cpuModels,
      long memoryBytes,
      long freeBytes,
      long guestBytes) {
    public HypervisorFacts {
      domains = List.copyOf(domains);
      cpuModels = List.copyOf(cpuModels);
    }
  }

  /**
   * A disk image.
   *
   * @param bytes the size of the disk that it contains
   * @param obstacle why it cannot be copied, as the end of a sentence
   */
  public record InspectedImage(long bytes, Optional<String> obstacle, Optional<String> warning) {
    public InspectedImage(long bytes, Optional<String> obstacle) {
      this(bytes, obstacle, Optional.empty());
    }
  }
}
