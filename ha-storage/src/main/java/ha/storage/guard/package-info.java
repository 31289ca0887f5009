/** Maintains the host's own settings that protect the data of guests and manual DRBD volumes. */
@NullMarked
package ha.storage.guard;

import org.jspecify.annotations.NullMarked;
