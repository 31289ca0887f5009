/** Tests of the package of the same name. */
@NullMarked
package ha.core.api.status;

import org.jspecify.annotations.NullMarked;
