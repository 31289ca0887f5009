/** Tests of the package of the same name. */
@NullMarked
package ha.setup.preflight;

import org.jspecify.annotations.NullMarked;
