/** The {@code hactl fence} commands. */
@NullMarked
package ha.cli.command.fence;

import org.jspecify.annotations.NullMarked;
