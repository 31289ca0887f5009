package ha.model.vm;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * The virtual hardware that both nodes supported when a VM was created.
 *
 * @param machineType a versioned q35 type; for Xen, {@code pvh} or {@code hvm}
 * @param cpuModel empty for Xen
 * @param cpuFeatures required in addition to the model
 * @param cdDrive true if a Xen HVM guest has a CD drive even without an ISO; absent for older VMs
 * @param emulatedDevices true if a Xen HVM guest has a USB tablet, and IDE disks after its first
 *     one; absent for older VMs
 * @param uefi absent for {@link UefiFirmware#DEBIAN}
 * @param randomUuid true for a converted Xen guest whose definition had no UUID. Only its name
 *     identifies it.
 */
public record VmPlatform(
    String machineType,
    String cpuModel,
    List<String> cpuFeatures,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> cdDrive,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> emulatedDevices,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<UefiFirmware> uefi,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> randomUuid) {

  public VmPlatform(String machineType, String cpuModel, List<String> cpuFeatures) {
    this(
        machineType,
        cpuModel,
        cpuFeatures,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public VmPlatform {
    cpuFeatures = List.copyOf(cpuFeatures);
  }

  public VmPlatform withEmulatedDevices() {
    return new VmPlatform(
        machineType, cpuModel, cpuFeatures, cdDrive, Optional.of(true), uefi, randomUuid);
  }

  public VmPlatform withCdDrive() {
    return new VmPlatform(
        machineType, cpuModel, cpuFeatures, Optional.of(true), emulatedDevices, uefi, randomUuid);
  }

  public VmPlatform withRandomUuid() {
    return new VmPlatform(
        machineType, cpuModel, cpuFeatures, cdDrive, emulatedDevices, uefi, Optional.of(true));
  }

  public VmPlatform with(UefiFirmware firmware) {
    Optional<UefiFirmware> other =
        Optional.of(firmware).filter(one -> !one.equals(UefiFirmware.DEBIAN));
    return new VmPlatform(
        machineType, cpuModel, cpuFeatures, cdDrive, emulatedDevices, other, randomUuid);
  }

  public UefiFirmware firmware() {
    return uefi.orElse(UefiFirmware.DEBIAN);
  }

  public boolean hasEmulatedDevices() {
    return emulatedDevices.orElse(false);
  }
}
