/**
 * Files that a command is given: read, unpacked, and recognized if they are something else.
 * Definitions among them are checked without a daemon, and shown with what is wrong.
 */
@NullMarked
package ha.cli.input;

import org.jspecify.annotations.NullMarked;
