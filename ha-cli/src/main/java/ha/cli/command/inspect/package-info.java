/** Commands that show the status, history, audit log, alerts and metrics. */
@NullMarked
package ha.cli.command.inspect;

import org.jspecify.annotations.NullMarked;
