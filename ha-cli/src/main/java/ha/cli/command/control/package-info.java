/**
 * Commands that change the cluster's behavior: start, stop, move, standby, maintenance, tickets,
 * quorum and keys.
 */
@NullMarked
package ha.cli.command.control;

import org.jspecify.annotations.NullMarked;
