package ha.api;

import ha.model.ResourceId;
import java.util.List;
import java.util.Optional;

/**
 * The leader's verdict on each VM. It is only a report: no failover and no shutdown waits for it.
 *
 * @param advice improvements for the whole cluster, which are no faults
 */
public record ClusterProtection(List<VmVerdict> vms, List<VerdictReason> advice) {
  public ClusterProtection {
    vms = List.copyOf(vms);
    advice = List.copyOf(advice);
  }

  public Optional<VmVerdict> of(ResourceId vm) {
    return vms.stream().filter(verdict -> verdict.vm().equals(vm)).findFirst();
  }
}
