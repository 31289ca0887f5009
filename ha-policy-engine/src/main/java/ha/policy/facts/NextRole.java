package ha.policy.facts;

import ha.model.Role;
import ha.model.plan.Reason;

/** The planned role of a resource, with the reason. */
public record NextRole(Role role, Reason why) {}
