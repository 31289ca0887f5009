package ha.api;

import java.util.List;

/** The VMs, as the cluster status has them. */
public record VmList(List<ResourceStatus> vms) {}
