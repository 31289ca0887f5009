/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.runtime.logging;

import org.jspecify.annotations.NullMarked;
