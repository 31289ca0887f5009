package ha.model.ledger;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Whether the cluster must leave a node powered off after a fence. */
public final class StaysOff {
  /** The last of these power-offs within {@link #WINDOW} is not followed by a power-on. */
  public static final int MAX_POWER_OFFS = 10;

  private static final String ATTRIBUTE = LastingAttributes.named("#stay-off");
  private static final Duration WINDOW = Duration.ofHours(1);

  private StaysOff() {}

  /** Whether an administrator has requested or confirmed that, and may be working on the node. */
  public static boolean byAdministrator(ClusterRecord record, NodeName node) {
    NodeFact fact = record.node(node);
    return isRequested(record, node)
        || (fact.standing() == Standing.FENCED
            && record.fences().stream()
                .anyMatch(f -> f.isFor(node, fact.incarnation()) && f.isConfirmedByPerson()));
  }

  /** The log entries that keep a node off that is fenced already. */
  public static List<LedgerEntry> entries(LedgerEntry.FenceConfirmed byPerson) {
    Optional<String> why =
        Optional.of(byPerson.author() + " confirmed that the node is powered off");
    return List.of(byPerson, OwedPower.ended(byPerson.at(), byPerson.node(), why));
  }

  /**
   * Records {@code fence now --off} for this incarnation. The override alone would not do: it
   * expires, and a request for a reboot can replace it.
   */
  public static LedgerEntry requested(
      Instant at, NodeName node, Incarnation incarnation, String author) {
    return new LedgerEntry.AttributeChanged(
        at, node, ATTRIBUTE, Optional.of(incarnation.toString()), author);
  }

  /** Ends a request that the node stays off. */
  public static LedgerEntry withdrawn(Instant at, NodeName node, String author) {
    return new LedgerEntry.AttributeChanged(at, node, ATTRIBUTE, Optional.empty(), author);
  }

  /** Whether {@code fence now --off} applies to the node. Format 4 recorded only the override. */
  public static boolean isRequested(ClusterRecord record, NodeName node) {
    String meant =
        record.attributes().getOrDefault(node, Collections.emptySortedMap()).get(ATTRIBUTE);
    return record.node(node).incarnation().toString().equals(meant)
        || record.overrides().stream()
            .anyMatch(one ->
                one.override() instanceof OperatorOverride.FenceWanted wanted
                    && wanted.node().equals(node)
                    && wanted.mode() == FenceMode.OFF
                    && wanted.life().filter(record.node(node).incarnation()::newerThan).isEmpty());
  }

  /**
   * Whether one more power-off reaches the limit. It is counted from the fence history, so it
   * survives reboots and leader changes.
   */
  public static boolean byLimit(ClusterRecord record, NodeName node, Instant now) {
    long recent =
        record.fences().stream()
            .filter(f -> f.node().equals(node) && f.hadPower())
            .filter(f -> Duration.between(f.changedAt(), now).abs().compareTo(WINDOW) < 0)
            .count();
    return recent + 1 >= MAX_POWER_OFFS;
  }
}
