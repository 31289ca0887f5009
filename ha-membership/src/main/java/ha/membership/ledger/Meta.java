package ha.membership.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.ledger.Position;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A node's persistent metadata. It is always written as a whole, so that storing a promise and
 * deleting the last-man record are atomic.
 *
 * @param incarnation the latest incarnation of this node
 * @param promised the latest term that this node promised to join
 * @param promisedTo the proposer of that term
 * @param fencing the nodes that this node may have powered off and not yet powered on
 * @param writtenAlone the volumes that this node wrote without its peer and without quorum
 */
public record Meta(
    Incarnation incarnation,
    Term promised,
    Optional<NodeIncarnation> promisedTo,
    Optional<LastMan> lastMan,
    List<NodeIncarnation> fencing,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ResourceId> writtenAlone,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Isolation> isolation) {
  public Meta {
    Objects.requireNonNull(incarnation, "incarnation");
    Objects.requireNonNull(promised, "promised");
    fencing = List.copyOf(fencing);
    writtenAlone = List.copyOf(writtenAlone);
  }

  /**
   * This server has lost its peer and the witness together, and expects a reset.
   *
   * @param commit the last entry that it knew to be committed
   * @param intact its up-to-date Primaries that cannot reconnect, so that no write bypasses their
   *     disks
   */
  public record Isolation(Position commit, List<ResourceId> intact) {}

  /** One incarnation of a node. */
  public record NodeIncarnation(NodeName node, Incarnation incarnation) {}

  /** The metadata of a node that has never joined a cluster. */
  public static Meta fresh(Incarnation incarnation) {
    return new Meta(
        incarnation,
        Term.NONE,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        Optional.empty());
  }

  public Meta withIncarnation(Incarnation next) {
    return new Meta(next, promised, promisedTo, lastMan, fencing, writtenAlone, isolation);
  }

  public Meta withPromise(Term term, NodeIncarnation to) {
    return new Meta(incarnation, term, Optional.of(to), lastMan, fencing, writtenAlone, isolation);
  }

  public Meta withLastMan(Optional<LastMan> next) {
    return new Meta(incarnation, promised, promisedTo, next, fencing, writtenAlone, isolation);
  }

  public Meta withFencing(List<NodeIncarnation> next) {
    return new Meta(incarnation, promised, promisedTo, lastMan, next, writtenAlone, isolation);
  }

  public Meta withWrittenAlone(List<ResourceId> next) {
    return new Meta(incarnation, promised, promisedTo, lastMan, fencing, next, isolation);
  }

  public Meta withIsolation(Optional<Isolation> next) {
    return new Meta(incarnation, promised, promisedTo, lastMan, fencing, writtenAlone, next);
  }
}
