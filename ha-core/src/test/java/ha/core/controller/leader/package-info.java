/** Tests of the package of the same name. */
@NullMarked
package ha.core.controller.leader;

import org.jspecify.annotations.NullMarked;
