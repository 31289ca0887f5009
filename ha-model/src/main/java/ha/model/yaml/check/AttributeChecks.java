package ha.model.yaml.check;
import ha.model.yaml.syntax.Findings;

import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Colocation;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.key.Spelling;
import ha.model.snapshot.PromotionScore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Attributes that rules and colocations go by, and that neither a node nor an agent sets. */
final class AttributeChecks {
  /** Agents that count who answers, the parameter that names their attribute, and its default. */
  private static final Map<String, Map.Entry<String, String>> PINGS =
      Map.of(
          "ping", Map.entry("attribute", "connectivity"),
          "ocf:pacemaker:ping", Map.entry("name", "pingd"),
          "ocf:pacemaker:pingd", Map.entry("name", "pingd"));

  /** What the cluster itself knows of a node. */
  private static final Pattern OWN =
      Pattern.compile("#.*|standby|maintenance|terminate|shutdown|(fail-count|last-failure)-.*");

  private final Findings findings;
  private final Set<String> set = new TreeSet<>();
  private final Set<String> ofPings = new TreeSet<>();

  /** Whether there are scripts, which may set any. */
  private boolean scripts;

  AttributeChecks(Findings findings) {
    this.findings = findings;
  }

  void run(Definitions definitions) {
    for (NodeDefinition node : definitions.nodes().values()) {
      node.attributes().forEach(attributes -> set.addAll(attributes.values().keySet()));
    }
    definitions.primitives().forEach(this::agent);
    definitions.constraints().forEach(this::constraint);
    definitions.resources().values().forEach(this::resource);
  }

  private void agent(Primitive resource) {
    Optional.ofNullable(PINGS.get(resource.agent().toString()))
        .ifPresentOrElse(
            ping ->
                ofPings.add(
                    AttributeSet.withoutRule(resource.parameters(), ping.getKey())
                        .orElse(ping.getValue())),
            () -> scripts |= resource.agent().standard().equals("ocf"));
    set.addAll(ofPings);
  }

  private void constraint(Constraint constraint) {
    SourcePosition position = constraint.position();
    constraint.rules().forEach(scored -> attributes(scored.attributes(), position));
    if (constraint instanceof Colocation colocation) {
      attribute(colocation.nodeAttribute(), position);
    }
  }

  private void resource(ResourceDefinition resource) {
    for (ResourceDefinition part : resource.withParts()) {
      part.sets().stream()
          .flatMap(set -> set.rule().stream())
          .forEach(rule -> attributes(rule.attributes(), part.position()));
    }
  }

  private void attributes(List<String> names, SourcePosition position) {
    names.forEach(name -> attribute(name, position));
  }

  private void attribute(String name, SourcePosition position) {
    if (set.contains(name)
        || OWN.matcher(name).matches()
        || PromotionScore.PREFIXES.stream().anyMatch(name::startsWith)) {
      return;
    }
    Optional<String> near = Spelling.nearest(name, set).or(() -> ping(name));
    if (near.isPresent() || !scripts) {
      findings.warning(
          position,
          "the attribute '" + name + "' is asked for, which no node and no agent here sets",
          "an attribute that is set" + (set.isEmpty() ? "" : ": " + String.join(", ", set)),
          near.map(meant -> "write " + meant + " in place of " + name)
              .orElse("write attributes: {" + name + ": …} at the nodes that have it"));
    }
  }

  /** What the one agent sets that does the same as the one that the name is known from. */
  private Optional<String> ping(String name) {
    boolean usual = PINGS.values().stream().anyMatch(ping -> ping.getValue().equals(name));
    return usual && ofPings.size() == 1 ? ofPings.stream().findFirst() : Optional.empty();
  }
}
