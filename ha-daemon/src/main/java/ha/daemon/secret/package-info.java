/**
 * Changes keys and passwords on all nodes. It contains the step that each node performs and the
 * coordination of those steps. This code waits for disks, devices and other nodes, so it runs on
 * its own threads.
 */
@NullMarked
package ha.daemon.secret;

import org.jspecify.annotations.NullMarked;
