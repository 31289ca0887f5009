/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.controller.leader;

import org.jspecify.annotations.NullMarked;
