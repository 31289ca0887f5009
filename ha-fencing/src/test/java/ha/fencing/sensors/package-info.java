@NullMarked
package ha.fencing.sensors;

import org.jspecify.annotations.NullMarked;
