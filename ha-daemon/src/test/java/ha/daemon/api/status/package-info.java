/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.api.status;

import org.jspecify.annotations.NullMarked;
