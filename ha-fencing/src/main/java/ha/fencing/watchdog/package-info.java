/**
 * Watchdog fencing. A node that has lost its lease and may still run resources is reset by its own
 * watchdog. The other nodes wait until that must have happened.
 *
 * <p>{@link ha.fencing.watchdog.ArmedWatchdog} opens the local watchdog. {@link
 * ha.fencing.watchdog.WatchdogDeviceFactory} creates the fence device that waits for another node's
 * watchdog.
 */
@NullMarked
package ha.fencing.watchdog;

import org.jspecify.annotations.NullMarked;
