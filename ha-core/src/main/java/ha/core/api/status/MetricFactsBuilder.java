package ha.core.api.status;

import ha.api.FenceChecks;
import ha.api.MetricFacts;
import ha.api.MetricFacts.NodePreference;
import ha.api.MetricFacts.RunTime;
import ha.core.api.view.ApiView;
import ha.core.api.view.CurrentState;
import ha.core.api.view.ReplicaReports;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.Constraint.Selector;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.outage.Availability;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects this node's data for the metrics. */
public final class MetricFactsBuilder {
  /** The prefix of the daemons' internal attributes, which agents may not set. */
  private static final String INTERNAL = "#";

  private final ApiView situation;
  private final Optional<Definitions> definitions;

  public MetricFactsBuilder(ApiView situation) {
    this.situation = situation;
    this.definitions = situation.definitions();
  }

  public MetricFacts build() {
    NodeName self = situation.self();
    return new MetricFacts(
        self,
        situation.at(),
        definitions.map(d -> d.cluster().name()).orElse(""),
        situation.quorum(),
        votes(),
        definitions.flatMap(d -> Optional.ofNullable(d.nodes().get(self))).stream()
            .flatMap(node -> node.links().stream())
            .toList(),
        situation.links(),
        definitions.map(MetricFactsBuilder::fences).orElse(false),
        attributes(),
        definitions.map(MetricFactsBuilder::thresholds).orElseGet(TreeMap::new),
        definitions.map(MetricFactsBuilder::preferences).orElse(List.of()),
        definitions.map(this::fenceChecks).orElse(List.of()),
        definitions.map(MetricFactsBuilder::fenceDisks).orElseGet(TreeMap::new),
        runTimes(),
        situation.counts(),
        AlertFailures.nodes(situation),
        Availability.of(
            CurrentState.of(situation).outages(),
            situation.at().minus(Availability.DEFAULT_PERIOD),
            situation.at()));
  }

  private static boolean fences(Definitions definitions) {
    return !AttributeSet.says(definitions.clusterOptions(), OptionNames.Cluster.FENCING, "false");
  }

  private SortedMap<NodeName, Integer> votes() {
    TreeMap<NodeName, Integer> votes = new TreeMap<>();
    SortedMap<NodeName, NodeDefinition> nodes =
        definitions.map(Definitions::nodes).orElseGet(TreeMap::new);
    nodes.forEach((name, node) -> {
      boolean agrees = situation.quorum().held() && situation.record().members().containsKey(name);
      if (agrees || name.equals(situation.self())) {
        votes.put(name, node.votes());
      }
    });
    return votes;
  }

  private SortedMap<NodeName, SortedMap<String, String>> attributes() {
    TreeMap<NodeName, SortedMap<String, String>> all = new TreeMap<>();
    definitions.ifPresent(d ->
        d.nodes()
            .forEach((name, node) ->
                all.put(name, new TreeMap<>(AttributeSet.withoutRule(node.attributes())))));
    situation.record().attributes().forEach((node, said) -> add(said, node, all));
    // Local attributes reach the cluster state only while there is a leader.
    add(situation.own().attributes(), situation.self(), all);
    all.forEach(new ReplicaReports(situation)::correct);
    return all;
  }

  private static void add(
      SortedMap<String, String> said,
      NodeName node,
      SortedMap<NodeName, SortedMap<String, String>> all) {
    SortedMap<String, String> known = all.computeIfAbsent(node, n -> new TreeMap<>());
    said.forEach((name, value) -> {
      if (!name.startsWith(INTERNAL)) {
        known.put(name, value);
      }
    });
  }

  private static SortedMap<ResourceId, Score> thresholds(Definitions definitions) {
    TreeMap<ResourceId, Score> thresholds = new TreeMap<>();
    definitions
        .primitives()
        .forEach(p -> thresholds.put(p.id(), ResourceTree.threshold(p, definitions)));
    return thresholds;
  }

  private static List<NodePreference> preferences(Definitions definitions) {
    return definitions.constraints().stream()
        .filter(Constraint.Location.class::isInstance)
        .map(Constraint.Location.class::cast)
        .flatMap(MetricFactsBuilder::preferences)
        .toList();
  }

  private static Stream<NodePreference> preferences(Constraint.Location location) {
    List<String> resources =
        switch (location.resources()) {
          case Selector.Ids(List<ResourceId> ids) -> ids.stream().map(ResourceId::value).toList();
          case Selector.Pattern(String expression, boolean _) -> List.of(expression);
        };
    return resources.stream()
        .flatMap(resource ->
            switch (location.preference()) {
              case Preference.OfNode(NodeName node, Score score) ->
                  Stream.of(preference(location, resource, Optional.of(node), score));
              case Preference.ByRule(List<Constraint.Preference.ScoredRule> rules) ->
                  rules.stream()
                      .map(r -> preference(location, resource, Optional.empty(), r.score()));
            });
  }

  private static NodePreference preference(
      Constraint.Location location, String resource, Optional<NodeName> node, Score score) {
    return new NodePreference(location.id(), node, resource, location.role(), score);
  }

  private List<FenceChecks> fenceChecks(Definitions definitions) {
    FenceView view = new FenceView(situation, definitions);
    return definitions.nodes().keySet().stream().map(view::checks).toList();
  }

  private static SortedMap<DeviceId, String> fenceDisks(Definitions definitions) {
    TreeMap<DeviceId, String> disks = new TreeMap<>();
    definitions
        .fenceDevices()
        .forEach((id, device) -> {
          if (device.has(DeviceTrait.MESSAGE_DISK)) {
            disks.put(id, device.parameters().getOrDefault("device", id.value()));
          }
        });
    return disks;
  }

  private List<RunTime> runTimes() {
    return situation.own().history().stream()
        .flatMap(record ->
            record.timing().executionTime().stream()
                .map(took -> new RunTime(record.resource(), record.operation(), took)))
        .toList();
  }
}
