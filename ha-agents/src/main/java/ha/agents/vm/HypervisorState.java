package ha.agents.vm;

import java.util.List;
import java.util.Optional;

/**
 * A hypervisor's resources at one moment.
 *
 * @param freeBytes the memory that a new VM could get
 * @param domains the names of the running VMs
 * @param networks libvirt's active networks
 * @param uuid libvirt's host UUID
 * @param software changes when the hypervisor may accept other definitions than before
 */
public record HypervisorState(
    long totalBytes,
    long freeBytes,
    List<String> domains,
    List<String> networks,
    Optional<String> uuid,
    String software) {}
