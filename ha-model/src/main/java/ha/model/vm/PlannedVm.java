package ha.model.vm;

import ha.model.ResourceId;
import java.util.Optional;

/**
 * The VM that a job creates.
 *
 * @param definition libvirt's domain XML, or an {@code xl} configuration
 * @param start false if it is added as stopped
 */
public record PlannedVm(
    ResourceId name,
    HypervisorType hypervisor,
    String definition,
    Optional<DiskImage> image,
    boolean start) {}
