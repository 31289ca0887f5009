package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.ResourceId;
import java.util.List;
import java.util.Optional;

/**
 * The leader's verdict on each VM. It is only a report: no failover and no shutdown waits for it.
 *
 * @param advice improvements for the whole cluster, which are no faults
 * @param spareMemoryBytes the largest new VM with which all VMs would still fit after the loss of
 *     any server; negative if they do not fit now, and absent if unknown
 */
public record ClusterProtection(
    List<VmVerdict> vms,
    List<VerdictReason> advice,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> spareMemoryBytes) {
  public ClusterProtection {
    vms = List.copyOf(vms);
    advice = List.copyOf(advice);
  }

  public ClusterProtection(List<VmVerdict> vms, List<VerdictReason> advice) {
    this(vms, advice, Optional.empty());
  }

  public Optional<VmVerdict> of(ResourceId vm) {
    return vms.stream().filter(verdict -> verdict.vm().equals(vm)).findFirst();
  }
}
