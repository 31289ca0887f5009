/**
 * The interface between the cluster and resource agents, with its call and result types.
 *
 * <p>An agent starts, stops and monitors one kind of resource. The cluster knows the resource only
 * through this interface. An agent that cannot determine the state returns {@link
 * ha.agents.AgentResult.Unknown}.
 */
@NullMarked
package ha.agents;

import org.jspecify.annotations.NullMarked;
