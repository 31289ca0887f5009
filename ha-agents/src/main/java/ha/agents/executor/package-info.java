/**
 * Runs agent operations on the local node. Operations of one resource run in sequence, and
 * different resources run in parallel. Each operation has a timeout, and only commands from the
 * current leader are executed.
 */
@NullMarked
package ha.agents.executor;

import org.jspecify.annotations.NullMarked;
