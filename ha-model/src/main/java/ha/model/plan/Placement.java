package ha.model.plan;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import java.util.Optional;

/** The planned node and role of an instance. The node is absent if {@code role} is STOPPED. */
public record Placement(ResourceId resource, ResourceId base, Optional<NodeName> node, Role role) {}
