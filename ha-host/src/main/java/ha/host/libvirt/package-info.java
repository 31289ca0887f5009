/** The driver for libvirt. */
@NullMarked
package ha.host.libvirt;

import org.jspecify.annotations.NullMarked;
