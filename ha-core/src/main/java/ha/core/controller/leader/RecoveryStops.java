package ha.core.controller.leader;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The services that a plan stops in order to recover another one. */
final class RecoveryStops {
  private final Map<ResourceId, ResourceId> causes = new HashMap<>();

  private record Route(Optional<NodeName> from, Optional<NodeName> to) {
    static Route of(Decision decision) {
      return new Route(decision.from(), decision.to());
    }
  }

  /**
   * @param hasFailed whether a service is down because of a failure
   */
  RecoveryStops(Plan plan, Predicate<ResourceId> hasFailed) {
    List<Decision> changes =
        plan.decisions().stream()
            .filter(d -> d.kind() != Decision.Kind.STAY && d.kind() != Decision.Kind.REMAIN_STOPPED)
            .filter(d -> !d.blocked())
            .toList();
    List<Decision> recoveries =
        changes.stream()
            .filter(d -> d.kind() == Decision.Kind.RECOVER || hasFailed.test(d.base()))
            .toList();
    if (recoveries.isEmpty()) {
      return;
    }
    Map<Route, ResourceId> routes = new HashMap<>();
    recoveries.forEach(d -> routes.putIfAbsent(Route.of(d), d.base()));
    for (Decision change : changes) {
      // A service that takes another route moves for its own reasons, such as a preferred node.
      ResourceId cause =
          change.kind() == Decision.Kind.MOVE
              ? routes.get(Route.of(change))
              : recoveries.getFirst().base();
      if (cause != null) {
        causes.putIfAbsent(change.base(), cause);
      }
    }
  }

  /** The failed service for which this one is stopped; empty if the stop is planned. */
  Optional<ResourceId> cause(ResourceId service) {
    return Optional.ofNullable(causes.get(service));
  }
}
