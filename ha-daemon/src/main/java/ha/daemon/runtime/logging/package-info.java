/** The format of the log, and the buffers that keep logging from blocking the daemon. */
@NullMarked
package ha.daemon.runtime.logging;

import org.jspecify.annotations.NullMarked;
