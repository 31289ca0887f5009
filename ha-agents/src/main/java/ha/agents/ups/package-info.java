/** The {@code ups} agent, which reads a UPS through Network UPS Tools (NUT). */
@NullMarked
package ha.agents.ups;

import org.jspecify.annotations.NullMarked;
