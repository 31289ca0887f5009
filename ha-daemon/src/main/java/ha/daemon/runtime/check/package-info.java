/** Checks the parts of this host that only a failover, a reboot or a restore would use. */
@NullMarked
package ha.daemon.runtime.check;

import org.jspecify.annotations.NullMarked;
