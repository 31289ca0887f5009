/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.runtime.metrics;

import org.jspecify.annotations.NullMarked;
