/**
 * On-disk storage of the replicated log: log entries, snapshots, and the node's own metadata (its
 * promise, its incarnation and its last-man record).
 *
 * <p>{@link ha.membership.ledger.LedgerStore} applies each {@link ha.membership.ledger.DiskWrite}
 * to a {@link ha.membership.ledger.Disk}. The files remain readable after a power loss at any
 * point.
 */
@NullMarked
package ha.membership.ledger;

import org.jspecify.annotations.NullMarked;
