package ha.model.vm;

import java.util.List;

/**
 * The virtual hardware that both nodes supported when a VM was created.
 *
 * @param machineType a versioned q35 type; for Xen, {@code pvh} or {@code hvm}
 * @param cpuModel empty for Xen
 * @param cpuFeatures required in addition to the model
 */
public record VmPlatform(String machineType, String cpuModel, List<String> cpuFeatures) {
  public VmPlatform {
    cpuFeatures = List.copyOf(cpuFeatures);
  }
}
