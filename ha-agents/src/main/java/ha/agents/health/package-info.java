/**
 * Agents that say how their node is, as attributes of it: {@code health}, whether it is short of
 * something, and {@code ping}, how many of some hosts answer.
 */
@NullMarked
package ha.agents.health;

import org.jspecify.annotations.NullMarked;
