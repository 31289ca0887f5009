/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.runtime.host;

import org.jspecify.annotations.NullMarked;
