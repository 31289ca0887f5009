/**
 * The {@code xen} agent, which creates, shuts down and live-migrates Xen domains with {@code xl}.
 *
 * <p>A domain is identified by its UUID if that is known, and otherwise by its name. The agent
 * never unpauses a domain while the other side of a migration may be running it.
 */
@NullMarked
package ha.agents.xen;

import org.jspecify.annotations.NullMarked;
