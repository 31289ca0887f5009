package ha.api.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;

/**
 * A configuration in which a VM has the requested sizes. The caller previews and applies it.
 *
 * @param base the revision from which {@code yaml} was made
 * @param memoryBytes the VM's memory in {@code yaml}; 0 if its definition does not set it
 * @param cpus the VM's CPUs in {@code yaml}
 * @param pending true if applying {@code yaml} restarts nothing, and the next start uses the sizes
 */
public record VmResizePlan(
    long base,
    String yaml,
    long memoryBytes,
    int cpus,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> pending) {
  public VmResizePlan(long base, String yaml, long memoryBytes, int cpus) {
    this(base, yaml, memoryBytes, cpus, Optional.empty());
  }
}
