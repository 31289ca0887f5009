/** Tests of the package of the same name. */
@NullMarked
package ha.core.controller.state;

import org.jspecify.annotations.NullMarked;
