/** The scheduler for the daemon's periodic work. */
@NullMarked
package ha.host.schedule;

import org.jspecify.annotations.NullMarked;
