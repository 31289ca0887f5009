/** The entries of the black box, which explain how the previous daemon ended. */
@NullMarked
package ha.core.blackbox;

import org.jspecify.annotations.NullMarked;
