package ha.model.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.Incarnation;
import ha.model.ResourceId;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The recorded state of a node's latest known incarnation.
 *
 * @param standing one of MEMBER, LEFT, LOST, FENCED, UNSEEN
 * @param since when it entered that state
 * @param keeps the resources that keep running there after it has left
 * @param secondaries the volumes in {@code keeps} whose replica was Secondary when the node left;
 *     for a lost node, see {@link LedgerEntry.NodeLost}
 * @param resetWithin the maximum time from the loss of its lease to the watchdog reset, if it has
 *     active resources; empty without a watchdog
 */
public record NodeFact(
    Incarnation incarnation,
    Standing standing,
    Instant since,
    String detail,
    SortedSet<ResourceId> keeps,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<ResourceId>> secondaries,
    Optional<Duration> resetWithin) {
  public static final NodeFact UNSEEN =
      new NodeFact(Incarnation.UNKNOWN, Standing.UNSEEN, Instant.EPOCH, "");

  public NodeFact {
    keeps = Collections.unmodifiableSortedSet(new TreeSet<>(keeps));
  }

  public NodeFact(Incarnation incarnation, Standing standing, Instant since, String detail) {
    this(
        incarnation,
        standing,
        since,
        detail,
        Collections.emptySortedSet(),
        Optional.empty(),
        Optional.empty());
  }

  /** Whether the node was added to a running cluster and has never joined. */
  public boolean isNewcomer() {
    return standing == Standing.LEFT && incarnation.equals(Incarnation.UNKNOWN);
  }

  /** Whether the node keeps a replica of the volume that was recorded as Secondary. */
  public boolean keepsSecondary(ResourceId volume) {
    return secondaries.orElse(List.of()).contains(volume);
  }

  /** The same node, leaving these running. */
  NodeFact keeping(SortedSet<ResourceId> resources, Optional<List<ResourceId>> unpromoted) {
    return new NodeFact(incarnation, standing, since, detail, resources, unpromoted, resetWithin);
  }

  /** The same node, with that watchdog. */
  NodeFact watched(Optional<Duration> within) {
    return new NodeFact(incarnation, standing, since, detail, keeps, secondaries, within);
  }
}
