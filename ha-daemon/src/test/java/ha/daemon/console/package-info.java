/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.console;

import org.jspecify.annotations.NullMarked;
