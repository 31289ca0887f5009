/**
 * The commands of {@code hactl}, one class each; short ones that belong together share a file.
 * {@link ha.cli.command.BuiltInCommands} lists them.
 *
 * <p>Commands that change something go through {@link ha.cli.command.support.RequestRunner}: show the
 * consequences, ask, order, follow until the cluster has settled, look whether it is as it should
 * be.
 */
@NullMarked
package ha.cli.command;

import org.jspecify.annotations.NullMarked;
