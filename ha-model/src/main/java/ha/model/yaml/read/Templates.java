package ha.model.yaml.read;

import ha.model.definition.DefinitionKeys;
import ha.model.definition.ParameterKeys;
import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Merges resources with their templates. The resource's own keys take precedence. {@code with},
 * {@code utilization} and {@code operations} are merged key by key.
 */
final class Templates {
  private static final Set<String> JOINED = Set.of("with", "utilization", "operations");

  private final ReadContext context;
  private final Map<String, Yaml.Mapping> bodies = new LinkedHashMap<>();
  private final Set<String> cyclic = new LinkedHashSet<>();

  Templates(ReadContext context) {
    this.context = context;
  }

  /** Reads all templates of a file and returns them by name. */
  Map<String, Yaml.Mapping> read(List<Yaml.Entry> all) {
    for (Yaml.Entry entry : all) {
      String owner = "template '" + entry.key() + "'";
      if (context.isName(entry, "template")) {
        Yaml body =
            entry.value().isNull() ? new Yaml.Mapping(List.of(), entry.position()) : entry.value();
        context
            .mapping(body, owner, entry.key() + ": {agent: xen}")
            .ifPresent(found -> bodies.put(entry.key(), found));
      }
    }
    bodies.keySet().forEach(this::checkCycle);
    return bodies;
  }

  private void checkCycle(String start) {
    List<String> path = new ArrayList<>();
    Optional<String> next = Optional.of(start);
    while (next.isPresent() && !cyclic.contains(next.get())) {
      if (path.contains(next.get())) {
        List<String> cycle = new ArrayList<>(path.subList(path.indexOf(next.get()), path.size()));
        cyclic.addAll(cycle);
        cycle.add(cycle.getFirst());
        context.findings.error(
            FindingCode.CONFIG_CYCLE,
            use(cycle.getFirst()).orElseThrow().position(),
            "templates inherit from each other in a cycle: " + String.join(" → ", cycle),
            "",
            "remove the key 'template' from one of them");
        return;
      }
      path.add(next.get());
      next = use(next.get()).flatMap(Yaml::asText);
    }
  }

  /** The reference to a template's parent template. */
  private Optional<Yaml> use(String template) {
    return Optional.ofNullable(bodies.get(template))
        .flatMap(body -> body.get("template"))
        .filter(name -> !name.isNull());
  }

  /** A template's name where it is used, or empty after a finding. */
  Optional<String> name(Yaml value) {
    Set<String> known = context.names.templates;
    return context
        .text(value, "template")
        .filter(name -> context.isDefined("template", name, "templates", known, value.position()));
  }

  /** Whether the template is defined and not part of a cycle. */
  boolean isValid(String name) {
    return bodies.containsKey(name) && !cyclic.contains(name);
  }

  /** {@code own} merged with everything that it inherits from its chain of templates. */
  Yaml.Mapping applied(Yaml.Mapping own) {
    Optional<String> name = own.text("template").filter(this::isValid);
    return name.flatMap(template -> Optional.ofNullable(bodies.get(template)))
        .map(base -> join(own, applied(base)))
        .orElse(own);
  }

  private Yaml.Mapping join(Yaml.Mapping own, Yaml.Mapping base) {
    Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
    Keys options = DefinitionKeys.RESOURCE_OPTIONS;
    own.entries().forEach(entry -> entries.put(entry.key(), entry));
    for (Yaml.Entry entry : base.entries()) {
      if (isHandedOn(entry.key()) && !hasOtherName(own, entry.key(), options)) {
        entries.merge(entry.key(), entry, Templates::joinValues);
      }
    }
    return new Yaml.Mapping(List.copyOf(entries.values()), own.position());
  }

  /** True if the mapping sets this key under its other name. */
  private static boolean hasOtherName(Yaml.Mapping mapping, String name, Keys keys) {
    return keys.find(name)
        .filter(Key::isRenamed)
        .filter(key -> mapping.has(key.name().equals(name) ? key.releasedName() : key.name()))
        .isPresent();
  }

  private static boolean isHandedOn(String key) {
    return key.equals("agent")
        || key.equals("options")
        || JOINED.contains(key)
        || DefinitionKeys.RESOURCE_OPTIONS.find(key).isPresent();
  }

  private static Yaml.Entry joinValues(Yaml.Entry own, Yaml.Entry base) {
    Yaml joined = own.value();
    if (own.key().equals("options")) {
      joined = concatenated(own.value(), base.value());
    } else if (JOINED.contains(own.key())) {
      joined =
          own.value() instanceof Yaml.Mapping o && base.value() instanceof Yaml.Mapping b
              ? keyByKey(o, b)
              : own.key().equals("operations")
                  ? own.value()
                  : concatenated(own.value(), base.value());
    }
    return new Yaml.Entry(own.key(), own.position(), joined);
  }

  private static Yaml keyByKey(Yaml.Mapping own, Yaml.Mapping base) {
    Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
    own.entries().forEach(entry -> entries.put(entry.key(), entry));
    for (Yaml.Entry entry : base.entries()) {
      // The agent may be set by another template of the chain, so the aliases of all agents count.
      if (ParameterKeys.AGENTS.values().stream()
          .noneMatch(keys -> hasOtherName(own, entry.key(), keys))) {
        entries.putIfAbsent(entry.key(), entry);
      }
    }
    return new Yaml.Mapping(List.copyOf(entries.values()), own.position());
  }

  /** The resource's sets come first, so that they take precedence over the template's. */
  private static Yaml concatenated(Yaml own, Yaml base) {
    if (own instanceof Yaml.Scalar || base instanceof Yaml.Scalar) {
      return own;
    }
    List<Yaml> sets = new ArrayList<>(sets(own));
    sets.addAll(sets(base));
    return new Yaml.Sequence(sets, own.position());
  }

  private static List<Yaml> sets(Yaml value) {
    return value instanceof Yaml.Sequence list
        ? list.items()
        : List.of(
            new Yaml.Mapping(
                List.of(new Yaml.Entry("values", value.position(), value)), value.position()));
  }
}
