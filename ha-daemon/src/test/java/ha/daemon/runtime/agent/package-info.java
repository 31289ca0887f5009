/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.runtime.agent;

import org.jspecify.annotations.NullMarked;
