/** Tests of the package of the same name. */
@NullMarked
package ha.core.controller.plan;

import org.jspecify.annotations.NullMarked;
