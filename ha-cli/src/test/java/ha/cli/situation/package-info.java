/** Tests of plans as graphs. */
@NullMarked
package ha.cli.situation;

import org.jspecify.annotations.NullMarked;
