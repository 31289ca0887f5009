/** Tests of the package of the same name. */
@NullMarked
package ha.core.controller.event;

import org.jspecify.annotations.NullMarked;
