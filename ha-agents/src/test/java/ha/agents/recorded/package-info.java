/** The output of the real tools in each state, recorded by {@code lab/run tools}. */
@NullMarked
package ha.agents.recorded;

import org.jspecify.annotations.NullMarked;
