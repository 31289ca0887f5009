/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.runtime.loop;

import org.jspecify.annotations.NullMarked;
