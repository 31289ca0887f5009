package ha.membership.ledger;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What a node must not forget besides the log. Always written whole, so that a promise and the end
 * of a right become durable at one moment.
 *
 * @param incarnation this life, or the newest one drawn
 * @param promised newest term promised to anybody
 * @param promisedTo to whom
 * @param fencing whom this node may have switched off and not on again
 */
public record Meta(
    Incarnation incarnation,
    Term promised,
    Optional<NodeLife> promisedTo,
    Optional<LastMan> lastMan,
    List<NodeLife> fencing) {
  public Meta {
    Objects.requireNonNull(incarnation, "incarnation");
    Objects.requireNonNull(promised, "promised");
    fencing = List.copyOf(fencing);
  }

  /** One life of a node. */
  public record NodeLife(NodeName node, Incarnation incarnation) {}

  /** Of a node that never took part. */
  public static Meta fresh(Incarnation incarnation) {
    return new Meta(incarnation, Term.NONE, Optional.empty(), Optional.empty(), List.of());
  }

  public Meta withIncarnation(Incarnation next) {
    return new Meta(next, promised, promisedTo, lastMan, fencing);
  }

  public Meta withPromise(Term term, NodeLife to) {
    return new Meta(incarnation, term, Optional.of(to), lastMan, fencing);
  }

  public Meta withLastMan(Optional<LastMan> next) {
    return new Meta(incarnation, promised, promisedTo, next, fencing);
  }

  public Meta withFencing(List<NodeLife> next) {
    return new Meta(incarnation, promised, promisedTo, lastMan, next);
  }
}
