/**
 * From machines to nodes: what {@code hactl init} and {@code hactl join} ask and do, step by step.
 *
 * <p>The first server opens a door for a short while, another comes with the code that was printed
 * there, and both talk over TLS. Nobody needs an account on the other.
 */
@NullMarked
package ha.setup;

import org.jspecify.annotations.NullMarked;
