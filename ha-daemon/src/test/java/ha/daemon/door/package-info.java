/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.door;

import org.jspecify.annotations.NullMarked;
