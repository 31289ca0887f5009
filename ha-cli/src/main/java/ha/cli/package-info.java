/**
 * The framework of {@code hactl}, the command-line client.
 *
 * <p>{@link ha.cli.Hactl} parses the arguments and runs one command. Commands call the daemon
 * through {@link ha.cli.Session}, print through {@link ha.cli.Context}, and report errors by
 * throwing {@link ha.cli.CommandFailure}. Other modules add commands by implementing {@link
 * ha.cli.HactlCommand}.
 *
 * <p>A command declares its options with picocli annotations or builds a {@code CommandSpec}. The
 * most frequently used commands build a spec, because annotations make the JVM generate classes at
 * every start.
 */
@NullMarked
package ha.cli;

import org.jspecify.annotations.NullMarked;
