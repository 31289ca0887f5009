/** {@code hactl vm}. */
@NullMarked
package ha.cli.command.vm;

import org.jspecify.annotations.NullMarked;
