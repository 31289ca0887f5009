/** {@code hactl volume} and {@code hactl jobs}. */
@NullMarked
package ha.cli.command.volume;

import org.jspecify.annotations.NullMarked;
