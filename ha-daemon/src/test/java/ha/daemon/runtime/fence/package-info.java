/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.runtime.fence;

import org.jspecify.annotations.NullMarked;
