/** Tests of the package of the same name. */
@NullMarked
package ha.setup;

import org.jspecify.annotations.NullMarked;
