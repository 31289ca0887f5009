/** {@code hactl patch} and {@code hactl drill}, which take servers down. */
@NullMarked
package ha.cli.command.server;

import org.jspecify.annotations.NullMarked;
