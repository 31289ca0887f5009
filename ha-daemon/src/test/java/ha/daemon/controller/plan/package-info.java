/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.controller.plan;

import org.jspecify.annotations.NullMarked;
