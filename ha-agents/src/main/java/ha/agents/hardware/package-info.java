/** Reads the condition of disks, RAID arrays, memory and network bonds from Linux. */
@NullMarked
package ha.agents.hardware;

import org.jspecify.annotations.NullMarked;
