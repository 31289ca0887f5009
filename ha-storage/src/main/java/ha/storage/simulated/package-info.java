/** A host in memory, with files, LVM and DRBD, on which the real steps of jobs can run. */
@NullMarked
package ha.storage.simulated;

import org.jspecify.annotations.NullMarked;
