/**
 * Handles the requests of DRBD and of lock managers to fence a peer or mark its replica as
 * outdated.
 */
@NullMarked
package ha.core.api.replica;

import org.jspecify.annotations.NullMarked;
