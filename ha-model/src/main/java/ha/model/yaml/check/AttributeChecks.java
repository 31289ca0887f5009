package ha.model.yaml.check;

import ha.model.definition.AgentTrait;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Colocation;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.key.Spelling;
import ha.model.snapshot.PromotionScore;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds attributes that rules and colocations use but no node or agent sets. */
final class AttributeChecks {
  /** The attributes that the cluster sets itself. */
  private static final Pattern OWN =
      Pattern.compile("#.*|standby|maintenance|terminate|shutdown|(fail-count|last-failure)-.*");

  private final Findings findings;
  private final Set<String> set = new TreeSet<>();
  private final Set<String> ofPings = new TreeSet<>();

  /** Whether any resource uses a script agent, which can set any attribute. */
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
    AgentTrait.PING
        .parameter(resource)
        .or(() -> AgentTrait.DEFAULT_ATTRIBUTE.argument(resource.agent().toString()))
        .ifPresentOrElse(ofPings::add, () -> scripts |= resource.agent().standard().equals("ocf"));
    set.addAll(ofPings);
    set.addAll(AgentTrait.prefixedAttributes(resource));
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
          FindingCode.CONFIG_UNSET_ATTRIBUTE,
          position,
          "the attribute '" + name + "' is used here, but no node or agent sets it",
          "an attribute that is set" + (set.isEmpty() ? "" : ": " + String.join(", ", set)),
          near.map(meant -> "write " + meant + " instead of " + name)
              .orElse(
                  "add 'attributes: {"
                      + name
                      + ": …}' to the nodes that should have this attribute"));
    }
  }

  /**
   * If the name is a ping agent's default attribute, suggests the one configured ping attribute.
   */
  private Optional<String> ping(String name) {
    boolean usual =
        AgentTrait.declaredAgents().stream()
            .flatMap(agent -> AgentTrait.DEFAULT_ATTRIBUTE.argument(agent).stream())
            .anyMatch(name::equals);
    return usual && ofPings.size() == 1 ? ofPings.stream().findFirst() : Optional.empty();
  }
}
