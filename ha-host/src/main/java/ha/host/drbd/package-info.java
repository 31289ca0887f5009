/** The driver for DRBD. */
@NullMarked
package ha.host.drbd;

import org.jspecify.annotations.NullMarked;
