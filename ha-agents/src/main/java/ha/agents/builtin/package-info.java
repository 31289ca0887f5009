/**
 * The table of the agents that are called by a bare name, and the two that manage nothing but a
 * file: for tests, for the demo, and to try a cluster out.
 */
@NullMarked
package ha.agents.builtin;

import org.jspecify.annotations.NullMarked;
