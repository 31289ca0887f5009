/**
 * The {@code filesystem} agent, which mounts, monitors and unmounts a file system, and kills the
 * processes that keep it busy.
 */
@NullMarked
package ha.agents.filesystem;

import org.jspecify.annotations.NullMarked;
