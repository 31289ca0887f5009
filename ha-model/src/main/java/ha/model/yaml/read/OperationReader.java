package ha.model.yaml.read;

import static ha.model.definition.OperationDefinition.NAMES;
import static ha.model.definition.OperationDefinition.standardId;

import ha.model.Durations;
import ha.model.Score;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.OperationDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads {@code operations:} of a resource and adds the default monitors. */
public record OperationReader(ReadContext context) {
  public static final String MONITOR = "monitor";

  /** The default monitor interval. */
  private static final Duration USUAL_INTERVAL = Duration.ofSeconds(10);

  private static final Keys KEYS =
      DefinitionKeys.of("operation").and(DefinitionKeys.OPERATION_OPTIONS);
  private static final Keys LISTED = DefinitionKeys.of("listed operation").and(KEYS);
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

  /** The resource that the operations belong to. */
  record Owner(String name, AgentRef agent, boolean promotable, SourcePosition position) {}

  List<OperationDefinition> read(Optional<Yaml> value, Owner owner) {
    List<OperationDefinition> operations =
        switch (value.orElse(null)) {
          case null -> usualMonitors(owner);
          case Yaml.Mapping mapping -> byName(mapping, owner);
          case Yaml.Sequence list -> listed(list, owner);
          case Yaml.Scalar scalar -> {
            context.wrong(
                scalar, "operations", "a mapping", "use the form '{monitor: {interval: 10s}}'");
            yield List.of();
          }
        };
    clashes(operations);
    if (value.isPresent()) {
      unwatched(operations, value.get(), owner);
    }
    return operations;
  }

  /** The default monitors: one, or one per role for a promotable resource. */
  private List<OperationDefinition> usualMonitors(Owner owner) {
    if (!owner.promotable()) {
      return List.of(usualMonitor(owner, USUAL_INTERVAL, Map.of()));
    }
    String role = OptionNames.Operation.ROLE;
    return List.of(
        usualMonitor(owner, USUAL_INTERVAL, Map.of(role, "promoted")),
        usualMonitor(owner, USUAL_INTERVAL.plusSeconds(1), Map.of(role, "unpromoted")));
  }

  private static OperationDefinition usualMonitor(
      Owner owner, Duration interval, Map<String, String> values) {
    String id = standardId(owner.name(), MONITOR, interval);
    List<AttributeSet> sets =
        OptionReader.joined(id + "-options", Score.INFINITY, new TreeMap<>(values), List.of());
    return new OperationDefinition(id, MONITOR, interval, sets, owner.position());
  }

  private List<OperationDefinition> byName(Yaml.Mapping mapping, Owner owner) {
    List<OperationDefinition> operations = new ArrayList<>();
    for (Yaml.Entry entry : mapping.entries()) {
      if (entry.key().equals(MONITOR) && entry.value().asText().equals(Optional.of("none"))) {
        continue;
      }
      if (goodName(entry.key(), entry.position())) {
        for (Yaml one : entry.value().items()) {
          context
              .fields(one, "operation " + entry.key(), KEYS)
              .flatMap(fields -> operation(entry.key(), fields, owner))
              .ifPresent(operations::add);
        }
      }
    }
    if (!mapping.has(MONITOR)) {
      operations.addAll(usualMonitors(owner));
    }
    return operations;
  }

  private List<OperationDefinition> listed(Yaml.Sequence list, Owner owner) {
    List<OperationDefinition> operations = new ArrayList<>();
    for (Yaml item : list.items()) {
      Optional<Fields> fields = context.fields(item, "an operation", LISTED);
      fields
          .flatMap(f -> f.given("name"))
          .filter(name -> goodName(name, item.position()))
          .flatMap(name -> operation(name, fields.orElseThrow(), owner))
          .ifPresent(operations::add);
    }
    return operations;
  }

  private boolean goodName(String name, SourcePosition position) {
    if (NAMES.contains(name)) {
      return true;
    }
    Optional<String> near = Spelling.nearest(name, NAMES);
    if (near.isPresent() || !NAME.matcher(name).matches()) {
      context.findings.error(
          FindingCode.CONFIG_UNKNOWN_OPERATION,
          position,
          "unknown operation '" + name + "'",
          "one of " + String.join(", ", NAMES),
          near.map(known -> "write " + known).orElse(""));
      return false;
    }
    context.findings.warning(
        FindingCode.CONFIG_UNKNOWN_OPERATION,
        position,
        "'" + name + "' is not a standard operation, so it runs only if it has an interval",
        "one of " + String.join(", ", NAMES),
        "remove this operation, unless the agent supports it and you want a recurring operation");
    return true;
  }

  private Optional<OperationDefinition> operation(String name, Fields fields, Owner owner) {
    SourcePosition position = fields.position();
    Optional<Duration> interval =
        fields.has("interval")
            ? fields.given("interval").map(Durations::parse)
            : Optional.of(name.equals(MONITOR) ? USUAL_INTERVAL : Duration.ZERO);
    String id = fields.id(standardId(owner.name(), name, interval.orElse(Duration.ZERO)));
    SortedMap<String, String> plain = OptionReader.beside(fields, DefinitionKeys.OPERATION_OPTIONS);
    List<AttributeSet> listed =
        OptionReader.listed(fields, id + "-options", DefinitionKeys.OPERATION_OPTIONS);
    List<AttributeSet> parameters = OptionReader.parameters(fields, id, owner.agent());
    role(plain, owner, position);
    stay(name, plain, position);
    return interval.map(time ->
        new OperationDefinition(
            id,
            name,
            time,
            OptionReader.joined(id + "-options", Score.INFINITY, plain, listed),
            parameters,
            position));
  }

  private void role(SortedMap<String, String> options, Owner owner, SourcePosition position) {
    String role = options.getOrDefault(OptionNames.Operation.ROLE, "started");
    if (!owner.promotable() && (role.equals("promoted") || role.equals("unpromoted"))) {
      context.findings.warning(
          FindingCode.CONFIG_NOT_PROMOTABLE,
          position,
          "this operation is for the role " + role + ", but the resource is not promotable",
          "the role 'started' or 'stopped', or no role",
          "remove the key 'role', or make the resource promotable");
    }
  }

  private void stay(String name, SortedMap<String, String> options, SourcePosition position) {
    if ("stay".equals(options.get(OptionNames.Operation.ON_FAIL)) && !name.equals("migrate_to")) {
      context.findings.error(
          FindingCode.CONFIG_INVALID_VALUE,
          position,
          "'on-fail: stay' is valid only for the operation 'migrate_to'",
          "'ignore', 'block', 'stop', 'restart', 'standby' or 'fence' for the operation " + name,
          "use one of these values, or remove the key 'on-fail'");
    }
  }

  /**
   * Reports missing monitors, since failures would go undetected. In the mapping form, this can
   * happen only if explicit monitors replace the defaults.
   */
  private void unwatched(List<OperationDefinition> operations, Yaml written, Owner owner) {
    List<Optional<String>> roles =
        operations.stream()
            .filter(o -> o.name().equals(MONITOR) && !o.interval().isZero())
            .map(o -> AttributeSet.withoutRule(o.options(), OptionNames.Operation.ROLE))
            .filter(role -> !role.equals(Optional.of("stopped")))
            .toList();
    if (roles.isEmpty() && written instanceof Yaml.Sequence && !operations.isEmpty()) {
      warn(
          written,
          "'" + owner.name() + "' is not monitored: its operations include no recurring monitor",
          "");
    } else if (!roles.isEmpty() && owner.promotable() && !roles.contains(Optional.of("promoted"))) {
      warn(
          written,
          "'" + owner.name() + "' is not monitored while it is promoted",
          ", role: promoted");
    }
  }

  private void warn(Yaml written, String problem, String role) {
    context.findings.warning(
        FindingCode.CONFIG_NO_MONITOR,
        written.position(),
        problem,
        "a monitor for each role in which the resource runs",
        "add {name: monitor, interval: 10s" + role + "}");
  }

  private void clashes(List<OperationDefinition> operations) {
    Map<String, SourcePosition> seen = new HashMap<>();
    for (OperationDefinition operation : operations) {
      SourcePosition earlier =
          seen.putIfAbsent(operation.name() + " " + operation.interval(), operation.position());
      if (earlier != null) {
        context.findings.error(
            FindingCode.CONFIG_DUPLICATE_OPERATION,
            operation.position(),
            "two "
                + operation.name()
                + " operations have the interval "
                + Durations.text(operation.interval())
                + "; the first is on line "
                + earlier.line(),
            "a different interval for each operation, even if their roles differ",
            operation.interval().isZero()
                ? "remove one"
                : "set 'interval' to "
                    + Durations.text(operation.interval().plusSeconds(1))
                    + " for one of these operations");
      }
    }
  }
}
