/**
 * Runs a job's steps on one node with the LVM and DRBD tools, and inspects the node's storage. All
 * calls block.
 */
@NullMarked
package ha.storage.host;

import org.jspecify.annotations.NullMarked;
