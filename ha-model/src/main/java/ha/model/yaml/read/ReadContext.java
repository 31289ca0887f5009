package ha.model.yaml.read;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import ha.model.key.Kind;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import ha.model.yaml.syntax.MissingSpace;
import ha.model.yaml.syntax.Yaml;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The shared state and value readers for one file. An invalid value is reported and returned as
 * empty. The parameter {@code what} names the value in messages.
 */
public final class ReadContext {
  private static final Pattern INSTANCE = Pattern.compile(".*:[0-9]+");

  public final Findings findings;
  final CronValidator cron;
  final Optional<AgentCatalog> catalog;

  final Ids ids;
  public final DefinedNames names;

  /** Every reader of a reference to a resource adds it here, so that a rename finds it. */
  final NameUses uses = new NameUses();

  /** Resources that have parameters which could not be read. */
  public final Set<ResourceId> partlyRead = new HashSet<>();

  /** Fence devices that some level mentions. */
  public final Set<String> usedDevices = new HashSet<>();

  /** The position of each explicit key under {@code cluster}. */
  public final Map<String, SourcePosition> clusterPlaces = new HashMap<>();

  private final Map<AgentRef, Optional<AgentSchema>> schemas = new HashMap<>();

  public ReadContext(
      Findings findings, CronValidator cron, Optional<AgentCatalog> catalog, DefinedNames names) {
    this.findings = findings;
    this.cron = cron;
    this.catalog = catalog;

    this.ids = new Ids(findings);
    this.names = names;
  }

  /** The agent's schema, if known. Cached, because the lookup may run a program. */
  public Optional<AgentSchema> schema(AgentRef agent) {
    return schemas.computeIfAbsent(agent, ref -> catalog.flatMap(known -> known.schema(ref)));
  }

  /** Reports an error and returns false if the name is not in {@code known}. */
  boolean isDefined(
      String kind, String name, String section, Set<String> known, SourcePosition position) {
    if (!known.contains(name)) {
      findings.error(
          FindingCode.CONFIG_UNDEFINED_NAME,
          position,
          kind + " '" + name + "' is not defined",
          "a name that is defined under " + section,
          // The search for a similar name is too slow for thousands of errors.
          Spelling.meant(name, findings.isFull() ? Set.of() : known, "define it under " + section));
    }
    return known.contains(name);
  }

  /** A name that {@code nodes:} defines, or empty after a finding. */
  Optional<NodeName> node(Yaml value) {
    return text(value, "a node name").flatMap(name -> node(name, value.position()));
  }

  Optional<NodeName> node(String name, SourcePosition position) {
    boolean known =
        names.remoteNodes.contains(name) || isDefined("node", name, "nodes", names.nodes, position);
    return known && DefinedNames.good(name, 63)
        ? Optional.of(new NodeName(name))
        : Optional.empty();
  }

  /** The fields of a mapping. Reports unknown keys. */
  public Fields fields(Yaml.Mapping mapping, String owner, Keys keys) {
    return new Fields(this, mapping, owner, keys).checked();
  }

  /** The fields of a mapping. Reports an error and returns empty for any other value. */
  public Optional<Fields> fields(Yaml value, String owner, Keys keys) {
    return mapping(value, owner, keys.example()).map(mapping -> fields(mapping, owner, keys));
  }

  boolean isName(Yaml.Entry entry, String kind) {
    return isName(entry.key(), entry.position(), kind);
  }

  /** Validates a resource, device, template, tag or alert name, and reports an invalid one. */
  boolean isName(String name, SourcePosition position, String kind) {
    if (!DefinedNames.good(name, 255)) {
      findings.error(
          FindingCode.CONFIG_INVALID_NAME,
          position,
          kind + " name '" + name + "' is too long or contains invalid characters",
          "1 to 255 characters: letters, digits or any of '._-:@'",
          "write " + DefinedNames.repaired(name));
      return false;
    }
    if (INSTANCE.matcher(name).matches()) {
      findings.error(
          FindingCode.CONFIG_INVALID_NAME,
          position,
          kind + " name '" + name + "' looks like the name of a clone instance",
          "a name that does not end in a colon and a number",
          "write " + name.replace(':', '-'));
      return false;
    }
    return true;
  }

  Optional<Yaml.Mapping> mapping(Yaml value, String what, String example) {
    if (value instanceof Yaml.Mapping mapping) {
      return Optional.of(mapping);
    }
    boolean told =
        value instanceof Yaml.Scalar scalar
            && scalar.plain()
            && MissingSpace.told(scalar.text(), scalar.position(), findings);
    if (!told) {
      wrong(value, what, "a mapping", dashed(value).orElse("use the form " + example));
    }
    return Optional.empty();
  }

  Optional<Yaml.Sequence> sequence(Yaml value, String what, String example) {
    if (value instanceof Yaml.Sequence sequence) {
      return Optional.of(sequence);
    }
    String meant = named(value).map(names -> what + ": " + names).orElse(example);
    wrong(value, what, "a list", "use the form " + meant);
    return Optional.empty();
  }

  /** Suggests a fix for named entries that are written as a list: {@code - disk: {…}}. */
  private static Optional<String> dashed(Yaml value) {
    return value instanceof Yaml.Sequence list
            && !list.items().isEmpty()
            && list.items().getFirst() instanceof Yaml.Mapping first
            && first.entries().size() == 1
            && first.entries().getFirst().value() instanceof Yaml.Mapping
        ? Optional.of(
            "write "
                + first.entries().getFirst().key()
                + ": and the other entries without a leading dash")
        : Optional.empty();
  }

  /** The names in {@code disk, web} or {@code disk then web}, as a list. */
  private static Optional<String> named(Yaml value) {
    List<String> names =
        Pattern.compile("[\\s,;>]+|->")
            .splitAsStream(value.asText().orElse(""))
            .filter(word -> !word.isEmpty() && !word.equals("then") && !word.equals("and"))
            .toList();
    return names.size() > 1 && names.stream().allMatch(name -> name.matches("[\\w.-]+"))
        ? Optional.of("[" + String.join(", ", names) + "]")
        : Optional.empty();
  }

  /** Any single value, as it is written. */
  Optional<String> text(Yaml value, String what) {
    if (value instanceof Yaml.Scalar scalar && !scalar.isNull()) {
      return Optional.of(scalar.text());
    }
    boolean nothing = value instanceof Yaml.Scalar;
    wrong(
        value,
        what,
        "a single value",
        nothing
            ? "write a value, or '' for an empty string"
            : "write one value, in quotes if necessary");
    return Optional.empty();
  }

  /** A scalar of this kind, normalized. */
  Optional<String> plain(Yaml value, String what, Kind kind) {
    return text(value, what)
        .flatMap(text -> {
          Optional<String> read = kind.read(text);
          if (read.isEmpty()) {
            wrong(value, what, kind.expected(), kind.fix(text));
          }
          return read;
        });
  }

  /** The elements of a list that {@code read} can read; a single value counts as a list of one. */
  <T> List<T> each(Yaml value, Function<Yaml, Optional<T>> read) {
    return value.items().stream().map(read).flatMap(Optional::stream).toList();
  }

  void wrong(Yaml value, String what, String expected, String fix) {
    boolean nothing = value.isNull();
    if (nothing && MissingSpace.told(what, value.position(), findings)) {
      return;
    }
    String message = nothing ? what + " has no value" : what + " is " + value.kind();
    findings.error(FindingCode.CONFIG_INVALID_VALUE, value.position(), message, expected, fix);
  }
}
