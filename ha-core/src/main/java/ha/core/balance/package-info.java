/** Chooses the migrations that even out the load of the servers. */
@NullMarked
package ha.core.balance;

import org.jspecify.annotations.NullMarked;
