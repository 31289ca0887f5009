/** Shell completion for Bash and fish. */
@NullMarked
package ha.cli.command.completion;

import org.jspecify.annotations.NullMarked;
