/**
 * Monitors the host of the daemon (state disk, file descriptors, installed version) and reports to
 * systemd.
 */
@NullMarked
package ha.daemon.runtime.host;

import org.jspecify.annotations.NullMarked;
