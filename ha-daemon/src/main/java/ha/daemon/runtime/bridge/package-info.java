/** Checks and repairs the connections of guests to Linux bridges. */
@NullMarked
package ha.daemon.runtime.bridge;

import org.jspecify.annotations.NullMarked;
