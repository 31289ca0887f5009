/** Generates the man pages from the descriptions of commands and configuration keys. */
@NullMarked
package ha.manual;

import org.jspecify.annotations.NullMarked;
