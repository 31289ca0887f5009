/** Reads hardware sensors and runs the evacuation check, both outside the main loop. */
@NullMarked
package ha.daemon.runtime.hardware;

import org.jspecify.annotations.NullMarked;
