package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The parameters of GET requests. Each record component is a query parameter. */
public final class Queries {
  private Queries() {}

  /** A query without parameters. */
  public record All() {}

  /** Asks about one node. */
  public record OfNode(NodeName node) implements ForNode {}

  /** A request that is addressed to one node. */
  public interface ForNode {
    NodeName node();
  }

  /**
   * Asks for one configuration revision.
   *
   * @param revision absent for the current one
   */
  public record OfRevision(Optional<Long> revision) {}

  /**
   * Asks for an explanation of a resource's placement or a node's state.
   *
   * @param resource a resource, group, clone, bundle or instance, or a node
   * @param on limits a resource's explanation to this node
   */
  public record OfResource(ResourceId resource, Optional<NodeName> on) {}

  /**
   * Asks for a part of the history.
   *
   * @param since the earliest time (UTC)
   * @param limit the number of latest events to return (default: 500)
   */
  public record OfHistory(
      Optional<ResourceId> resource,
      Optional<NodeName> node,
      Optional<Instant> since,
      Optional<Integer> limit) {
    /** The entire retained history. */
    public static final OfHistory WHOLE =
        new OfHistory(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(100_000));
  }

  /**
   * Asks for outages and availability.
   *
   * @param service a resource, group or clone; absent: all
   * @param since the start of the period (UTC); absent: 30 days ago
   */
  public record OfOutages(Optional<ResourceId> service, Optional<Instant> since) {}

  /**
   * Asks for a part of one node's audit log.
   *
   * @param since the earliest time (UTC)
   * @param limit the number of latest entries to return (default: 200)
   */
  public record OfAudit(NodeName node, Optional<Instant> since, Optional<Integer> limit) {}

  /**
   * Asks for the progress events after a cursor.
   *
   * @param since the cursor of an earlier response; absent to start now
   * @param patience how long to wait for a new event or a change of {@link ProgressPage#settled},
   *     at most 30 s; absent to return immediately
   */
  public record OfProgress(Optional<String> since, Optional<Duration> patience) {}
}
