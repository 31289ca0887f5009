/** The {@code backup} and {@code restore} commands, and the archive format. */
@NullMarked
package ha.cli.command.backup;

import org.jspecify.annotations.NullMarked;
