package ha.model.job;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Code;
import java.util.Optional;

/** Identifies a problem, whichever node leads and wherever the resources run. */
public record FaultId(
    Code code, Optional<ResourceId> resource, Optional<NodeName> node, Optional<String> subject) {}
