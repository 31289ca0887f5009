/**
 * The commands of {@code hactl}, in one subpackage per topic. Each command is one class, and short
 * related commands share a file. {@link ha.cli.command.BuiltInCommands} lists them.
 *
 * <p>Commands that change the cluster use {@link ha.cli.command.support.RequestRunner}. It shows
 * the planned actions, asks for confirmation, sends the request, waits for the cluster to settle,
 * and checks the result.
 */
@NullMarked
package ha.cli.command;

import org.jspecify.annotations.NullMarked;
