/** Checks and protects the storage of VMs that the cluster has not created itself. */
@NullMarked
package ha.daemon.runtime.storage;

import org.jspecify.annotations.NullMarked;
