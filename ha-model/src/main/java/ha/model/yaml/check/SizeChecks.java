package ha.model.yaml.check;

import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.util.List;

/** Checks name lengths and counts against the limits that all components support. */
final class SizeChecks {
  /** A file name has at most 255 bytes, and agents, including scripts, add up to 15. */
  static final int LONGEST_NAME = 240;

  /** Leaves room for the suffixes of each replica's container, address and node. */
  static final int LONGEST_BUNDLE_NAME = 220;

  static final int MAX_RESOURCES = 10_000;
  static final int MAX_NODES = 64;

  private SizeChecks() {}

  static void run(Definitions definitions, Findings findings) {
    List<Primitive> primitives = definitions.primitives();
    primitives.forEach(p -> name(p, LONGEST_NAME, findings));
    definitions.resources().values().stream()
        .filter(Bundle.class::isInstance)
        .forEach(bundle -> name(bundle, LONGEST_BUNDLE_NAME, findings));
    if (primitives.size() > MAX_RESOURCES) {
      findings.error(
          FindingCode.CONFIG_TOO_LARGE,
          primitives.get(MAX_RESOURCES).position(),
          "there are " + primitives.size() + " resources",
          "at most " + MAX_RESOURCES,
          "divide them among several clusters");
    }
    InstanceChecks.run(definitions, findings);
    PatternChecks.run(definitions, findings);
    List<NodeDefinition> nodes =
        definitions.nodes().values().stream().filter(NodeDefinition::hasLinks).toList();
    if (nodes.size() > MAX_NODES) {
      findings.error(
          FindingCode.CONFIG_TOO_LARGE,
          nodes.get(MAX_NODES).position(),
          "there are " + nodes.size() + " nodes with links",
          "at most " + MAX_NODES,
          "divide them among several clusters");
    }
  }

  private static void name(ResourceDefinition resource, int longest, Findings findings) {
    int length = resource.id().value().length();
    if (length > longest) {
      findings.error(
          FindingCode.CONFIG_INVALID_NAME,
          resource.position(),
          "the name of this resource has " + length + " characters",
          "at most " + longest + "characters, because the name is used in file names on the nodes",
          "shorten it");
    }
  }
}
