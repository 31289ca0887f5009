/** Tests of the sensor polling. */
@NullMarked
package ha.daemon.runtime.hardware;

import org.jspecify.annotations.NullMarked;
