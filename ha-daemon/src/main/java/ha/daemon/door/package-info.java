/**
 * What the socket and the console have in common: who calls, how a request becomes a call, and the
 * audit of it.
 */
@NullMarked
package ha.daemon.door;

import org.jspecify.annotations.NullMarked;
