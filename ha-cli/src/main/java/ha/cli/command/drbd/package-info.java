/** The {@code hactl drbd} commands. */
@NullMarked
package ha.cli.command.drbd;

import org.jspecify.annotations.NullMarked;
