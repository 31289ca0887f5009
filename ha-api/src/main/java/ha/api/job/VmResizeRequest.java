package ha.api.job;

import ha.model.ResourceId;
import java.util.Optional;

/** The new sizes of a VM. An absent size stays as it is. */
public record VmResizeRequest(ResourceId vm, Optional<Long> memoryBytes, Optional<Integer> cpus) {}
