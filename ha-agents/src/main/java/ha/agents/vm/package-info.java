/** Code that the agents for virtual machines share. */
@NullMarked
package ha.agents.vm;

import org.jspecify.annotations.NullMarked;
