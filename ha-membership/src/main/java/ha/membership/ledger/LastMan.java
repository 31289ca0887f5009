package ha.membership.ledger;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import java.time.Instant;

/**
 * Records that this node was the last of two to run, and that its peer had certainly stopped. It
 * allows the node to lead alone, even after a restart. It is written before the node acts alone,
 * and deleted before the nodes act together again.
 *
 * @param peer the other node, whose {@code incarnation} has ended
 * @param left true if the peer shut down cleanly, false if it was confirmed off
 * @param atLeast the minimum next term if quorum was forced on possibly outdated state, far above
 *     any term that the peer can have reached; otherwise {@link Term#NONE}
 */
public record LastMan(
    Instant at,
    NodeName peer,
    Incarnation incarnation,
    boolean left,
    String device,
    String author,
    String how,
    Term atLeast) {
  /** Whether an administrator forced quorum. */
  public boolean ordered() {
    return !atLeast.equals(Term.NONE);
  }
}
