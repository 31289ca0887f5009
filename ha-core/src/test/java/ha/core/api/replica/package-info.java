/** Tests of the package of the same name. */
@NullMarked
package ha.core.api.replica;

import org.jspecify.annotations.NullMarked;
