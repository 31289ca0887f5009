/** The rolling upgrade, which restarts the daemons one at a time. */
@NullMarked
package ha.cli.command.upgrade;

import org.jspecify.annotations.NullMarked;
