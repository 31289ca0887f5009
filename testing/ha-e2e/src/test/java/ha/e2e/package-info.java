/** Fault tests with clusters of real daemons on this host. */
@NullMarked
package ha.e2e;

import org.jspecify.annotations.NullMarked;
