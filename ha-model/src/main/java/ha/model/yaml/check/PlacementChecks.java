package ha.model.yaml.check;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Constraint.Colocation;
import ha.model.definition.Constraint.Location;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.Constraint.Reference;
import ha.model.definition.Constraint.Selector;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.SourcePosition;
import ha.model.yaml.check.Digraph.Edge;
import ha.model.yaml.read.ReadContext;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.write.ResourceWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds resources that no node can run: their colocations form a cycle or contradict each other, or
 * their locations without rules exclude every node.
 */
final class PlacementChecks {
  private final Definitions definitions;
  private final ConstraintGraph graph;
  private final ReadContext context;
  private final Map<ResourceId, Set<NodeName>> never = new LinkedHashMap<>();
  private final Map<ResourceId, SourcePosition> lastPlace = new LinkedHashMap<>();
  private final Set<ResourceId> wanted = new HashSet<>();
  private final Set<ResourceId> told = new HashSet<>();
  private final Map<ResourceId, ResourceId> sameNodeAs = new LinkedHashMap<>();
  private boolean patterns;

  PlacementChecks(Definitions definitions, ConstraintGraph graph, ReadContext context) {
    this.definitions = definitions;
    this.graph = graph;
    this.context = context;
  }

  void run() {
    circles();
    contradictions();
    if (context.names.nodes.size() != definitions.nodes().size() || definitions.nodes().isEmpty()) {
      return; // The remaining nodes are unknown.
    }
    definitions.constraints(Location.class).forEach(this::location);
    never.forEach((resource, nodes) -> check(List.of(resource)));
    bound().forEach(this::check);
    if (definitions.clusterOptionWithoutRule(OptionNames.Cluster.SYMMETRIC).equals("false")) {
      definitions.resources().values().forEach(this::unwanted);
    }
  }

  private void location(Location location) {
    if (!(location.resources() instanceof Selector.Ids ids)) {
      patterns = true;
      return;
    }
    switch (location.preference()) {
      case Preference.OfNode of when of.score().isMinusInfinite() && location.role().isEmpty() -> {
        for (ResourceId resource : ids.ids()) {
          never.computeIfAbsent(resource, r -> new TreeSet<>()).add(of.node());
          lastPlace.put(resource, location.position());
        }
      }
      case Preference.OfNode of -> wanted.addAll(ids.ids());
      case Preference.ByRule by -> wanted.addAll(ids.ids());
    }
  }

  /** Checks that colocated resources have at least one allowed node in common. */
  private void check(List<ResourceId> bound) {
    Set<NodeName> left = new TreeSet<>(definitions.nodes().keySet());
    List<String> guilty = new ArrayList<>();
    SourcePosition place = SourcePosition.NONE;
    for (ResourceId resource : bound) {
      Set<NodeName> barred = never.getOrDefault(resource, Set.of());
      if (!barred.isEmpty() && left.removeAll(barred)) {
        guilty.add("'" + resource + "'");
        place = lastPlace.getOrDefault(resource, place);
      }
    }
    if (left.isEmpty() && bound.stream().noneMatch(told::contains)) {
      told.addAll(bound);
      context.findings.error(
          FindingCode.CONFIG_NO_ALLOWED_NODE,
          place,
          guilty.size() == 1
              ? guilty.getFirst() + " cannot run: it is banned from every node"
              : String.join(" and ", guilty)
                  + " must run on the same node, but on every node at least one of these resources"
                  + " is banned",
          "at least one allowed node",
          "replace 'never' with a numeric score for one of the nodes");
    }
  }

  private void unwanted(ResourceDefinition resource) {
    ResourceId name = ResourceWriter.name(resource);
    boolean named = wanted.contains(name) || wanted.contains(resource.id());
    boolean bound =
        definitions
            .constraints(Colocation.class)
            .map(together -> together.dependent().resource())
            .anyMatch(dependent -> dependent.equals(name) || dependent.equals(resource.id()));
    if (!named && !patterns && !bound && definitions.tags().isEmpty()) {
      context.findings.error(
          FindingCode.CONFIG_NO_ALLOWED_NODE,
          resource.position(),
          "'"
              + name
              + "' cannot run: 'symmetric: false' is set, and no constraint allows this resource on"
              + " any node",
          "the key 'prefers', or a location constraint",
          "set 'prefers: {NODE: 100}', or remove 'symmetric: false'");
    }
  }

  /** The sets of two or more resources that must run on the same node. */
  private Collection<List<ResourceId>> bound() {
    Map<ResourceId, List<ResourceId>> byRoot = new LinkedHashMap<>();
    for (ResourceId resource : sameNodeAs.keySet()) {
      byRoot.computeIfAbsent(root(resource), r -> new ArrayList<>()).add(resource);
    }
    byRoot.forEach((root, members) -> members.add(root));
    return byRoot.values();
  }

  private Stream<Colocation> ofNodes(Score score) {
    return definitions
        .constraints(Colocation.class)
        .filter(c -> c.score().equals(score) && c.ofNodes());
  }

  /** Edges from each dependent resource to its primary, with tags and templates expanded. */
  private List<Edge<Reference>> each(Score score) {
    List<Edge<Reference>> all = new ArrayList<>();
    for (Colocation one : ofNodes(score).toList()) {
      for (Reference dependent : meantBy(one.dependent())) {
        for (Reference with : meantBy(one.with())) {
          if (!dependent.resource().equals(with.resource())) {
            all.add(new Edge<>(dependent, with, one.position()));
          }
        }
      }
    }
    return all;
  }

  private List<Reference> meantBy(Reference name) {
    return graph.meantBy(name.resource()).stream()
        .map(resource -> new Reference(resource, name.role(), name.instance()))
        .toList();
  }

  private void circles() {
    List<Edge<ResourceId>> follows =
        ofNodes(Score.INFINITY)
            .map(t ->
                new Edge<>(
                    graph.whole(t.dependent().resource()),
                    graph.whole(t.with().resource()),
                    t.position()))
            .filter(one -> !one.from().equals(one.to()))
            .toList();
    new Digraph<ResourceId>()
        .add(
            follows,
            (path, together) -> {
              String names =
                  path.stream().map(ResourceId::value).collect(Collectors.joining(" → "));
              context.findings.error(
                  FindingCode.CONFIG_CYCLE,
                  together.position(),
                  "the colocation constraints form a cycle, so no resource can be placed first: "
                      + names
                      + " → "
                      + path.getFirst(),
                  "",
                  "remove one of these constraints; one direction is enough to keep the"
                      + " resources on the same node");
            });
  }

  private void contradictions() {
    Set<Set<Reference>> together = new HashSet<>();
    for (Edge<Reference> one : each(Score.INFINITY)) {
      join(one);
      together.add(pair(one));
    }
    for (Edge<Reference> apart : each(Score.MINUS_INFINITY)) {
      Reference a = apart.from();
      Reference b = apart.to();
      boolean bound = single(a) && single(b) && root(a.resource()).equals(root(b.resource()));
      if (bound || together.contains(pair(apart))) {
        context.findings.error(
            FindingCode.CONFIG_NO_ALLOWED_NODE,
            apart.position(),
            "'"
                + a.resource()
                + "' and '"
                + b.resource()
                + "' have conflicting constraints: they must run on the same node and also on"
                + " different nodes",
            "either 'together' or 'apart'",
            "remove this constraint, or the group or constraint that keeps them together");
      }
    }
  }

  private static Set<Reference> pair(Edge<Reference> edge) {
    return new HashSet<>(List.of(edge.from(), edge.to()));
  }

  private boolean single(Reference reference) {
    return reference.role().isEmpty() && !graph.isSpread(reference.resource());
  }

  private void join(Edge<Reference> together) {
    if (single(together.from()) && single(together.to())) {
      ResourceId a = root(together.from().resource());
      ResourceId b = root(together.to().resource());
      if (!a.equals(b)) {
        sameNodeAs.put(a, b);
      }
    }
  }

  private ResourceId root(ResourceId resource) {
    ResourceId current = graph.whole(resource);
    ResourceId next = sameNodeAs.get(current);
    while (next != null) {
      ResourceId further = sameNodeAs.get(next);
      if (further != null) {
        sameNodeAs.put(current, further); // Path compression.
      }
      current = next;
      next = further;
    }
    return current;
  }
}
