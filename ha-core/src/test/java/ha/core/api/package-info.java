/** Tests of the package of the same name. */
@NullMarked
package ha.core.api;

import org.jspecify.annotations.NullMarked;
