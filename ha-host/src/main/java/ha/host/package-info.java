/**
 * Types that all drivers share. A driver builds a tool's commands and reads their output. Its
 * caller runs them, and chooses the timeout.
 */
@NullMarked
package ha.host;

import org.jspecify.annotations.NullMarked;
