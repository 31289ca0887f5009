/**
 * The prompts and setup steps of {@code hactl init} and {@code hactl join}.
 *
 * <p>The first server listens on a port for a short time and prints a join code. Another server
 * connects over TLS with that code. Neither server needs an account on the other.
 */
@NullMarked
package ha.setup;

import org.jspecify.annotations.NullMarked;
