/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.api.config;

import org.jspecify.annotations.NullMarked;
