package ha.model.outage;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A change in the state of a service that the leader has observed. */
public sealed interface ServiceChange {
  ResourceId service();

  /** The service runs on these nodes. */
  record Running(ResourceId service, Instant at, List<NodeName> nodes) implements ServiceChange {
    public Running {
      nodes = List.copyOf(nodes);
    }
  }

  /** Only the node's daemon had crashed, so the service's open outage was none. */
  record KeptRunning(ResourceId service, Instant at, NodeName node) implements ServiceChange {}

  /** The service should run, but runs nowhere. */
  record Down(ResourceId service, Instant at, Outage.Cause cause, NodeName node, String detail)
      implements ServiceChange {}

  /** An administrator has stopped the service, so it is not down. */
  record Stopped(ResourceId service, Instant at) implements ServiceChange {}

  /** The service is no longer configured. */
  record Removed(ResourceId service, Instant at) implements ServiceChange {}

  /** The service runs but cannot write; {@code ended} is present for a past freeze. */
  record Frozen(
      ResourceId service, Instant at, NodeName node, String detail, Optional<Instant> ended)
      implements ServiceChange {}

  /** The freeze is over, or can no longer be observed if {@code resumed} is false. */
  record Thawed(ResourceId service, Instant at, boolean resumed) implements ServiceChange {}

  /** The VM runs, but the networks in {@code detail} have no uplink. */
  record UplinkDown(ResourceId service, Instant at, NodeName node, String detail)
      implements ServiceChange {}

  /** The VM's networks have their uplinks again. */
  record UplinkRestored(ResourceId service, Instant at) implements ServiceChange {}
}
