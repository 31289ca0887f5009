/** The driver for Xen. */
@NullMarked
package ha.host.xen;

import org.jspecify.annotations.NullMarked;
