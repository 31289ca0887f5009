/**
 * Reads the input files of commands, decompresses them, and detects files of the wrong type. It
 * also validates configuration files without a daemon and displays their errors and warnings.
 */
@NullMarked
package ha.cli.input;

import org.jspecify.annotations.NullMarked;
