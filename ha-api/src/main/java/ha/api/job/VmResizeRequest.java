package ha.api.job;

import ha.api.job.VolumeRequest.ChangeVm;
import ha.model.ResourceId;
import ha.model.vm.VmSizes;
import ha.model.vm.VmSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The new sizes of a VM. An absent size stays as it is. */
public record VmResizeRequest(ResourceId vm, Optional<Long> memoryBytes, Optional<Integer> cpus) {
  /** The request that resizes and restarts a VM of the section {@code vms}. */
  public ChangeVm asChange() {
    SortedMap<String, String> set = new TreeMap<>();
    memoryBytes.ifPresent(bytes -> set.put(VmSpec.MEMORY, VmSizes.text(bytes)));
    cpus.ifPresent(count -> set.put(VmSpec.CPUS, count.toString()));
    return new ChangeVm(vm, set, List.of(), Optional.empty(), true);
  }
}
