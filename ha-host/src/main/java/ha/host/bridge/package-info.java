/** The driver for Linux bridges. */
@NullMarked
package ha.host.bridge;

import org.jspecify.annotations.NullMarked;
