/**
 * Runs standard fence agents (the {@code fence_*} programs) as fence devices.
 *
 * <p>Secrets are passed only on standard input. The timeout is enforced here and not by the agent.
 */
@NullMarked
package ha.fencing.agent;

import org.jspecify.annotations.NullMarked;
