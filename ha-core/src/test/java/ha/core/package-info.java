/** Tests of the package of the same name. */
@NullMarked
package ha.core;

import org.jspecify.annotations.NullMarked;
