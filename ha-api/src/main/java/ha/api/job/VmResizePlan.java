package ha.api.job;

/**
 * A configuration in which a VM has the requested sizes. The caller previews and applies it.
 *
 * @param base the revision from which {@code yaml} was made
 * @param memoryBytes the VM's memory in {@code yaml}; 0 if its definition does not set it
 * @param cpus the VM's CPUs in {@code yaml}
 */
public record VmResizePlan(long base, String yaml, long memoryBytes, int cpus) {}
