/** Commands that list, describe and run resource agents on this host. */
@NullMarked
package ha.cli.command.agent;

import org.jspecify.annotations.NullMarked;
