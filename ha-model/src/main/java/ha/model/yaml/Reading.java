package ha.model.yaml;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What all parts of the reader share while they read one file. */
final class Reading {
  final Findings findings;
  final CronValidator cron;
  final Optional<AgentCatalog> catalog;
  final Values values;
  final Ids ids;
  final Names names;

  /** Resources that have parameters which could not be read. */
  final Set<ResourceId> partlyRead = new HashSet<>();

  private final Map<AgentRef, Optional<AgentSchema>> schemas = new HashMap<>();

  Reading(Findings findings, CronValidator cron, Optional<AgentCatalog> catalog, Names names) {
    this.findings = findings;
    this.cron = cron;
    this.catalog = catalog;
    this.values = new Values(findings);
    this.ids = new Ids(findings);
    this.names = names;
  }

  /** What an agent takes, where that is known. Asked once: it may run a program. */
  Optional<AgentSchema> schema(AgentRef agent) {
    return schemas.computeIfAbsent(agent, ref -> catalog.flatMap(known -> known.schema(ref)));
  }

  /** That a section of the file lacks a name which is used; {@code known} are those that it has. */
  void undefined(
      String kind, String name, String section, Set<String> known, SourcePosition position) {
    findings.error(
        position,
        "there is no " + kind + " '" + name + "'",
        "a name from " + section,
        Spelling.meant(name, known, "define it under " + section));
  }

  /** A name that {@code nodes:} defines, or empty after a finding. */
  Optional<NodeName> node(Yaml value) {
    return values.text(value, "a node's name").flatMap(name -> node(name, value.position()));
  }

  Optional<NodeName> node(String name, SourcePosition position) {
    if (!names.nodes().contains(name) && !names.reached().contains(name)) {
      undefined("node", name, "nodes", names.nodes(), position);
      return Optional.empty();
    }
    return Names.good(name, 63) ? Optional.of(new NodeName(name)) : Optional.empty();
  }

  /** The values of a mapping; keys that it must not have are told of. */
  Fields fields(Yaml.Mapping mapping, String owner, Keys keys) {
    return new Fields(this, mapping, owner, keys).checked();
  }

  /** The values of what should be a mapping; empty after a finding. */
  Optional<Fields> fields(Yaml value, String owner, Keys keys) {
    return values
        .mapping(value, owner, keys.example())
        .map(mapping -> fields(mapping, owner, keys));
  }
}
