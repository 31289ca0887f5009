/** Commands that change what the cluster does: start, stop, move, standby, maintenance, tickets, quorum and keys. */
@NullMarked
package ha.cli.command.control;

import org.jspecify.annotations.NullMarked;
