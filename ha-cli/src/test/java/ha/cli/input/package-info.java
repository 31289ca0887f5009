@NullMarked
package ha.cli.input;

import org.jspecify.annotations.NullMarked;
