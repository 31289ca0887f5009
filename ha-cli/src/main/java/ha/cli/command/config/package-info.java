/** Commands that check, apply, show and import a configuration. */
@NullMarked
package ha.cli.command.config;

import org.jspecify.annotations.NullMarked;
