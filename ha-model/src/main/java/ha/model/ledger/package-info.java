/**
 * The entries of the replicated log, and the cluster state that results from applying them in
 * order.
 *
 * <p>Every node applies the same entries and gets the same {@link ha.model.ledger.ClusterRecord}.
 */
@NullMarked
package ha.model.ledger;

import org.jspecify.annotations.NullMarked;
