/**
 * Checks a request for a volume against the cluster state and the nodes' inventories, and turns it
 * into a job. It has no threads, clocks or I/O.
 */
@NullMarked
package ha.storage.plan;

import org.jspecify.annotations.NullMarked;
