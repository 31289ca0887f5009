package ha.daemon.controller.leader;
import java.util.SortedMap;
import java.util.Map;
import java.util.TreeMap;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import java.time.Instant;
import ha.daemon.controller.state.ControllerView;
import java.util.List;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.ResourceId;
import ha.model.definition.ResourceDefinition;
import ha.daemon.controller.plan.EffectiveConfig;
import ha.model.definition.AttributeSet;
import ha.policy.options.RuleContext;
import ha.policy.options.AttributeSets;

/** What the configuration and the overrides want of each service, for the outage records. */
final class ServiceGoals {
  /**
   * The goal for one service.
   *
   * @param promoted only a promoted instance provides the service
   * @param stopped an administrator has stopped it, or an earlier member of its group
   */
  record Goal(boolean promoted, boolean stopped, boolean managed) {}

  private final SortedMap<ResourceId, Goal> goals = new TreeMap<>();
  private final RuleContext context;
  private final boolean maintenance;
  private boolean hasRules;

  ServiceGoals(ControllerView view, Instant at) {
    // A restart stops a resource by its target role, but is an interruption.
    List<OverrideFact> overrides =
        view.record().overrides().stream().filter(fact -> !(fact.override() instanceof OperatorOverride.Restart)).toList();
    Definitions definitions = EffectiveConfig.apply(view.definitions(), overrides, at);
    context = RuleContext.at(at);
    Map<String, String> cluster = options(definitions.clusterOptions(), Map.of());
    boolean stopsAll = "true".equals(cluster.get(OptionNames.Cluster.STOP_ALL_RESOURCES));
    maintenance = "true".equals(cluster.get(OptionNames.Cluster.MAINTENANCE));
    Map<String, String> defaults = options(definitions.resourceDefaults(), Map.of());
    definitions.resources().values().forEach(resource -> add(resource, defaults, stopsAll));
  }

  SortedMap<ResourceId, Goal> all() {
    return goals;
  }

  /** Whether a goal can change with the time. */
  boolean hasRules() {
    return hasRules;
  }

  /** Returns whether the resource is stopped. */
  private boolean add(ResourceDefinition resource, Map<String, String> inherited, boolean stoppedAbove) {
    Map<String, String> options = options(resource.options(), inherited);
    String role = options.getOrDefault(OptionNames.Resource.TARGET_ROLE, "");
    if (resource instanceof ResourceDefinition.Primitive) {
      boolean stopped = stoppedAbove || role.equalsIgnoreCase("stopped");
      boolean promoted = "true".equals(options.get(OptionNames.Resource.PROMOTABLE));
      boolean managed =
          !maintenance
              && !"false".equals(options.get(OptionNames.Resource.MANAGED))
              && !"true".equals(options.get(OptionNames.Resource.MAINTENANCE));
      goals.put(resource.id(), new Goal(promoted, stopped || (promoted && role.equalsIgnoreCase("unpromoted")), managed));
      return stopped;
    }
    boolean stopped = stoppedAbove;
    for (ResourceDefinition part : resource.parts()) {
      stopped = add(part, options, stopped);
    }
    return stopped;
  }

  private Map<String, String> options(List<AttributeSet> sets, Map<String, String> inherited) {
    hasRules |= AttributeSets.haveRules(sets);
    Map<String, String> options = AttributeSets.values(sets, context);
    inherited.forEach(options::putIfAbsent);
    return options;
  }
}
