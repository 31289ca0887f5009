package ha.policy.facts;

import ha.model.Role;
import ha.model.plan.Reason;

/** The role that a resource is to have, and why. */
public record NextRole(Role role, Reason why) {}
