/**
 * Runs external programs for agents, and inspects the host's processes.
 *
 * <p>A program gets an argument vector and an explicit environment, without a shell. It runs in its
 * own session, and the whole session is killed on timeout. A program that outlives the daemon does
 * not depend on any helper process.
 */
@NullMarked
package ha.agents.command;

import org.jspecify.annotations.NullMarked;
