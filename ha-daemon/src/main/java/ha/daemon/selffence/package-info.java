/**
 * Self-fencing with the local watchdog.
 *
 * <p>Only the main loop feeds the watchdog, and only while the node has a lease or runs no
 * resources. Otherwise the watchdog resets the host. The other nodes rely on that reset before they
 * take over.
 */
@NullMarked
package ha.daemon.selffence;

import org.jspecify.annotations.NullMarked;
