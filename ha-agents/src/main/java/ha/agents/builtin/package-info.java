/**
 * The registry of built-in agents, and two test agents that manage only a state file. The test
 * agents are used in tests, in the demo and for trying out a cluster.
 */
@NullMarked
package ha.agents.builtin;

import org.jspecify.annotations.NullMarked;
