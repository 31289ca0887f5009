/** The {@code ip} agent, which manages a virtual IP and announces it to the neighboring hosts. */
@NullMarked
package ha.agents.ip;

import org.jspecify.annotations.NullMarked;
