/** Answers the requests of DRBD and of lock managers to fence or outdate a peer. */
@NullMarked
package ha.daemon.api.replica;

import org.jspecify.annotations.NullMarked;
