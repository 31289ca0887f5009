/**
 * Agents that publish the node's health as node attributes. {@code health} reports shortages on the
 * host, and {@code ping} reports how many of the configured hosts respond.
 */
@NullMarked
package ha.agents.health;

import org.jspecify.annotations.NullMarked;
