package ha.core.controller.state;

import ha.model.ResourceId;
import ha.model.snapshot.OperationRecord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The live migrations that may bring a resource to a node. Only the source knows when one ends. If
 * the source is lost, a probe from before the end does not prove that the resource is absent
 * (safety rule S6).
 */
public final class IncomingMigrations {
  private final TreeMap<ResourceId, IncomingMigration> expected = new TreeMap<>();

  public IncomingMigrations(Collection<IncomingMigration> reported) {
    reported.forEach(this::expect);
  }

  public void expect(IncomingMigration arrival) {
    expected.put(arrival.resource(), arrival);
  }

  public List<IncomingMigration> list() {
    return List.copyOf(expected.values());
  }

  /** Whether the result establishes the resource's state, and so ends the expectation. */
  public static boolean isSettledBy(OperationRecord result) {
    return switch (result.operation()) {
      case "start", "stop", "migrate_from" -> true;
      case String ignored -> false;
    };
  }

  public void ended(OperationRecord result) {
    if (isSettledBy(result)) {
      expected.remove(result.resource());
    }
  }

  /**
   * Removes the time from a result while a migration is expected, so that the result cannot prove
   * that the resource stopped after it arrived (safety rule S2).
   */
  public OperationRecord dated(OperationRecord result) {
    return expected.containsKey(result.resource()) ? result.undated() : result;
  }

  public void forget(ResourceId resource) {
    expected.remove(resource);
  }

  public boolean isEmpty() {
    return expected.isEmpty();
  }

  public Optional<IncomingMigration> of(ResourceId resource) {
    return Optional.ofNullable(expected.get(resource));
  }

  public boolean expects(ResourceId resource) {
    return expected.containsKey(resource);
  }
}
