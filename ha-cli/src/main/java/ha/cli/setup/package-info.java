/** The commands {@code hactl init} and {@code hactl join}, which set up a cluster interactively. */
@NullMarked
package ha.cli.setup;

import org.jspecify.annotations.NullMarked;
