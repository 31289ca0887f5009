/** Takes, extends, reads and deletes the LVM snapshots on one node. All calls block. */
@NullMarked
package ha.storage.snapshot;

import org.jspecify.annotations.NullMarked;
