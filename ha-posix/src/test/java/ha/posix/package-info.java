/** Tests of the package of the same name. */
@NullMarked
package ha.posix;

import org.jspecify.annotations.NullMarked;
