/** Tests of the command runner, which need the agents' test fixtures. */
@NullMarked
package ha.agents.command;

import org.jspecify.annotations.NullMarked;
