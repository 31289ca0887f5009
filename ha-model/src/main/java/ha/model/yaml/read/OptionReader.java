package ha.model.yaml.read;

import ha.model.Score;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.OptionNames;
import ha.model.definition.ParameterKeys;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.key.Kind;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import ha.model.yaml.syntax.MissingSpace;
import ha.model.yaml.syntax.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads options, parameters and the like: plain values, or sets with priorities and rules. */
public final class OptionReader {
  /** Pacemaker options that have no effect here. See docs/reference/configuration.md. */
  private static final Set<String> IDLE =
      Set.of(
          OptionNames.Cluster.SHUTDOWN_LOCK,
          OptionNames.Cluster.SHUTDOWN_LOCK_LIMIT,
          OptionNames.Cluster.PRIORITY_FENCING_DELAY,
          OptionNames.Operation.START_DELAY);

  private static final Keys SET = DefinitionKeys.of("set");

  private OptionReader() {}

  /**
   * How the values of a set are read.
   *
   * @param keys the known keys, for their aliases
   * @param read returns the value's text, or empty after a finding
   */
  record ValueReader(Findings findings, Keys keys, Function<Yaml.Entry, Optional<String>> read) {}

  /** The options of a mapping: first its inline options, then its list of sets. */
  static List<AttributeSet> options(Fields fields, String id, Keys beside, Keys listed) {
    return joined(id, Score.ZERO, beside(fields, beside), listed(fields, id, listed));
  }

  /** The options that are written directly as keys of the mapping. */
  static SortedMap<String, String> beside(Fields fields, Keys options) {
    return plain(fields.among(options), optionsOf(fields.context, options));
  }

  /** The key {@code options}: a list of sets. */
  static List<AttributeSet> listed(Fields fields, String standardId, Keys options) {
    Optional<String> advice =
        fields.entry("options").flatMap(e -> InlineOptions.advice("options", e.value(), options));
    if (advice.isPresent()) {
      fields.wrong(
          "options",
          "a list of rule-based sets; write other options at the same level as the key 'options',"
              + " not under it",
          advice.get());
      return List.of();
    }
    return sets(
        fields.context, fields.items("options"), standardId, optionsOf(fields.context, options));
  }

  /** The unvalidated {@code values} of each set in a list. */
  static Stream<Yaml> listedValues(Optional<Yaml> list) {
    return list.filter(Yaml.Sequence.class::isInstance).stream()
        .flatMap(sets -> sets.items().stream())
        .flatMap(set -> set.get("values").stream());
  }

  /** One key of {@code defaults}: a mapping of options, or a list of sets. */
  static List<AttributeSet> defaults(Fields fields, String key, String id, Keys options) {
    ValueReader reader = optionsOf(fields.context, options);
    Optional<Yaml> value = fields.take(key).filter(v -> !v.isNull());
    if (value.isEmpty()) {
      return List.of();
    }
    return value.get() instanceof Yaml.Sequence list
        ? sets(fields.context, list.items(), id, reader)
        : joined(id, Score.ZERO, plain(fields.entries(key), reader), List.of());
  }

  /** The inline options as one unconditional set, followed by the listed sets. */
  static List<AttributeSet> joined(
      String id, Score priority, SortedMap<String, String> plain, List<AttributeSet> listed) {
    List<AttributeSet> all = new ArrayList<>();
    if (!plain.isEmpty()) {
      all.add(new AttributeSet(id, priority, Optional.empty(), plain));
    }
    all.addAll(listed);
    return all;
  }

  /** The key {@code with} of a group or clone that contains these resources. */
  static List<AttributeSet> parameters(Fields fields, String owner, List<Primitive> members) {
    return under(
        fields,
        "with",
        owner,
        ParameterKeys.ofAgents(members),
        new AgentReader(fields.context)::parameter);
  }

  /** The key {@code with} of a resource or operation. */
  static List<AttributeSet> parameters(Fields fields, String owner, AgentRef agent) {
    AgentReader reader = new AgentReader(fields.context);
    return under(
        fields,
        "with",
        owner,
        ParameterKeys.ofAgent(agent),
        entry -> reader.parameter(agent, entry));
  }

  /** The key {@code utilization} of a node or resource: numbers, or sizes turned into bytes. */
  static List<AttributeSet> utilization(Fields fields, String owner) {
    return under(
        fields,
        "utilization",
        owner,
        Keys.NONE,
        e -> fields.context.plain(e.value(), e.key(), new Kind.Capacity()));
  }

  /** Reads {@code key} as either a mapping, which forms one set, or a list of sets. */
  static List<AttributeSet> under(
      Fields fields,
      String key,
      String owner,
      Keys keys,
      Function<Yaml.Entry, Optional<String>> read) {
    ValueReader reader = new ValueReader(fields.context.findings, keys, read);
    String id = owner + "-" + key;
    return switch (fields.take(key).orElse(null)) {
      case null -> List.of();
      case Yaml.Mapping mapping ->
          joined(id, Score.ZERO, plain(mapping.entries(), reader), List.of());
      case Yaml.Sequence list -> sets(fields.context, list.items(), id, reader);
      case Yaml.Scalar scalar -> {
        fields.context.mapping(scalar, key, key + ": {name: value}");
        yield List.of();
      }
    };
  }

  /** The values under their released names. */
  static SortedMap<String, String> plain(List<Yaml.Entry> entries, ValueReader reader) {
    Aliases.check(entries, reader.keys(), reader.findings());
    SortedMap<String, String> found = new TreeMap<>();
    for (Yaml.Entry entry : entries) {
      reader
          .read()
          .apply(entry)
          .ifPresent(text -> found.put(reader.keys().releasedName(entry.key()), text));
    }
    return found;
  }

  private static List<AttributeSet> sets(
      ReadContext context, List<Yaml> items, String standardId, ValueReader reader) {
    List<AttributeSet> sets = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      String standard = listedId(standardId, i);
      context
          .fields(items.get(i), "a set", SET)
          .ifPresent(fields -> sets.add(set(fields, standard, reader)));
    }
    return sets;
  }

  /** The default ID of a set in a list. */
  public static String listedId(String standardId, int index) {
    return standardId + "-" + (index + 1);
  }

  private static AttributeSet set(Fields fields, String standardId, ValueReader reader) {
    String id = fields.id(standardId);
    var rule =
        fields
            .take("rule")
            .flatMap(value -> new RuleReader(fields.context).read(value, id + "-rule"));
    Score priority =
        fields.given("priority").map(Score::parse).orElse(usualPriority(rule.isPresent()));
    return new AttributeSet(id, priority, rule, plain(fields.entries("values"), reader));
  }

  /** By default, a set with a rule takes precedence over an unconditional set. */
  public static Score usualPriority(boolean hasRule) {
    return hasRule ? new Score(1) : Score.ZERO;
  }

  /** Reads these options in a set. */
  private static ValueReader optionsOf(ReadContext context, Keys options) {
    return new ValueReader(
        context.findings,
        options,
        entry -> {
          Optional<Key> option = options.find(entry.key());
          if (option.isEmpty() && !MissingSpace.told(entry, context.findings)) {
            context.findings.error(
                FindingCode.CONFIG_UNKNOWN_KEY,
                entry.position(),
                "unknown option '" + entry.key() + "'",
                "an option that is listed in docs/reference/configuration.md, or a custom option"
                    + " that starts with x-",
                Spelling.meant(entry.key(), options.names()));
          }
          return option.flatMap(known -> value(context, known, entry));
        });
  }

  private static Optional<String> value(ReadContext context, Key option, Yaml.Entry entry) {
    if (entry.key().equals(OptionNames.Resource.CONTAINER)) {
      context.uses.addValue(entry.value());
    }
    if (IDLE.contains(entry.key())) {
      context.findings.warning(
          FindingCode.CONFIG_NO_EFFECT,
          entry.value().position(),
          "'"
              + entry.key()
              + "' has no effect on a running cluster; it is accepted for simulations of"
              + " Pacemaker clusters",
          "",
          "remove it");
    }
    return context.plain(entry.value(), entry.key(), option.kind());
  }
}
