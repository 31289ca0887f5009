/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.runtime.messaging;

import org.jspecify.annotations.NullMarked;
