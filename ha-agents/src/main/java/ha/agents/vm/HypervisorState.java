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
 * @param lacksKvm true if libvirt lists its guest types, and KVM is not among them
 * @param software the guest types in libvirt's capabilities, which change with an upgrade of QEMU
 */
public record HypervisorState(
    long totalBytes,
    long freeBytes,
    List<String> domains,
    List<String> networks,
    Optional<String> uuid,
    boolean lacksKvm,
    String software) {}
