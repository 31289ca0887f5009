package ha.daemon.controller.state;

import ha.model.ResourceId;
import ha.model.snapshot.OperationRecord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What live migrations may bring to a node. Only their source knows when; if it is lost in the
 * midst, nothing that was found here before its end proves that the resource is not here (safety
 * rule S6).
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

  /** Something was done here to the resource: its result says what there is. */
  public void ended(OperationRecord result) {
    switch (result.operation()) {
      case "start", "stop", "migrate_from" -> expected.remove(result.resource());
      case String ignored -> {}
    }
  }

  /**
   * What is found while something may arrive does not say that it has left since, whenever that was
   * (safety rule S2).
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
