/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.api.replica;

import org.jspecify.annotations.NullMarked;
