/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.runtime.config;

import org.jspecify.annotations.NullMarked;
