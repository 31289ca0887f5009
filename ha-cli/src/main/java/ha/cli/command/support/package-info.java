/**
 * Code that commands share: common options, sending a request, and showing its plan and progress.
 */
@NullMarked
package ha.cli.command.support;

import org.jspecify.annotations.NullMarked;
