/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.controller.event;

import org.jspecify.annotations.NullMarked;
