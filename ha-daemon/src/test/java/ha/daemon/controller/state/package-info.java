/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.controller.state;

import org.jspecify.annotations.NullMarked;
