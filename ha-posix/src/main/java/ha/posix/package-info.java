/** Starts programs with posix_spawn(3) and makes the system calls that the JDK does not offer. */
@NullMarked
package ha.posix;

import org.jspecify.annotations.NullMarked;
