package ha.core.controller.leader;

import ha.core.controller.state.ControllerView;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import ha.policy.options.AttributeSets;
import ha.policy.options.RuleContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The desired state of a service according to the configuration and overrides, for the outage
 * records.
 *
 * @param promoted only a promoted instance provides the service
 * @param stopped an administrator has stopped it, or an earlier member of its group
 * @param restarting an administrator has requested a restart, which is an interruption rather than
 *     a stop
 */
record ServiceGoal(boolean promoted, boolean stopped, boolean managed, boolean restarting) {
  private static final String RESTART = "#restart";

  /** Empty if the service is not configured. The cost does not grow with the number of services. */
  static Optional<ServiceGoal> of(ResourceId service, ControllerView view, Instant at) {
    return view.indexed()
        .orElseThrow()
        .topLevel(service)
        .map(top -> new Lookup(view, at).goal(service, top));
  }

  private record Lookup(ControllerView view, Instant at) {
    ServiceGoal goal(ResourceId service, ResourceDefinition top) {
      Map<String, String> cluster = values(view.definitions().clusterOptions());
      boolean stopped = "true".equals(cluster.get(OptionNames.Cluster.STOP_ALL_RESOURCES));
      Map<String, String> options = options(top, values(view.definitions().resourceDefaults()));
      ResourceDefinition current = top;
      while (!current.parts().isEmpty()) {
        ResourceDefinition parent = current;
        Map<String, String> inherited = options;
        for (ResourceDefinition part : parent.parts()) {
          current = part;
          options = options(part, inherited);
          if (parent instanceof ResourceDefinition.Clone) {
            // An override of a clone also replaces the options of its child.
            options.putAll(overrides(parent.id()));
          }
          if (part.id().equals(service) || !part.parts().isEmpty()) {
            break;
          }
          stopped |= hasRole(options, "stopped");
        }
      }
      boolean promoted = "true".equals(options.get(OptionNames.Resource.PROMOTABLE));
      boolean managed =
          !"true".equals(cluster.get(OptionNames.Cluster.MAINTENANCE))
              && view.record().override("maintenance").isEmpty()
              && !"false".equals(options.get(OptionNames.Resource.MANAGED))
              && !"true".equals(options.get(OptionNames.Resource.MAINTENANCE));
      stopped |= hasRole(options, "stopped") || (promoted && hasRole(options, "unpromoted"));
      return new ServiceGoal(promoted, stopped, managed, options.containsKey(RESTART));
    }

    private Map<String, String> options(
        ResourceDefinition resource, Map<String, String> inherited) {
      Map<String, String> options = overrides(resource.id());
      values(resource.options()).forEach(options::putIfAbsent);
      inherited.forEach(options::putIfAbsent);
      return options;
    }

    private Map<String, String> overrides(ResourceId resource) {
      Map<String, String> options = new HashMap<>();
      for (OverrideFact fact : view.record().overrides()) {
        switch (fact.override()) {
          case OperatorOverride o when !o.isActiveAt(at) -> {}
          case OperatorOverride.TargetRole o when o.resource().equals(resource) ->
              options.put(OptionNames.Resource.TARGET_ROLE, o.role().name());
          case OperatorOverride.Unmanaged o when o.resource().equals(resource) ->
              options.put(OptionNames.Resource.MANAGED, "false");
          case OperatorOverride.Restart o when o.resource().equals(resource) ->
              options.put(RESTART, "");
          case OperatorOverride _ -> {}
        }
      }
      return options;
    }

    private Map<String, String> values(List<AttributeSet> sets) {
      return AttributeSets.values(sets, RuleContext.at(at));
    }

    private static boolean hasRole(Map<String, String> options, String role) {
      return role.equalsIgnoreCase(options.get(OptionNames.Resource.TARGET_ROLE));
    }
  }
}
