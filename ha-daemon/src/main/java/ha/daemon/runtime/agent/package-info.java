/** Runs resource agents for the core, and keeps the journal of unfinished operations. */
@NullMarked
package ha.daemon.runtime.agent;

import org.jspecify.annotations.NullMarked;
