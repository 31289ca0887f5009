/** The driver for LVM. */
@NullMarked
package ha.host.lvm;

import org.jspecify.annotations.NullMarked;
