package ha.policy.facts;

import ha.model.Durations;
import ha.model.Role;
import ha.model.definition.AgentReactions;
import ha.model.definition.AttributeSet;
import ha.model.definition.OperationDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.policy.options.AttributeSets;
import ha.policy.options.OptionValues;
import ha.policy.options.RuleContext;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Resolves operation options from the resource's configuration and the defaults. */
public final class OperationOptions {
  /** Used if no timeout is configured and the agent does not suggest a longer one. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

  private OperationOptions() {}

  /** The operation that is defined under this name and interval. */
  public static Optional<OperationDefinition> find(Resource r, String name, Duration interval) {
    List<OperationDefinition> operations = operations(r);
    for (int i = 0; i < operations.size(); i++) { // hot path: called for every history entry
      OperationDefinition operation = operations.get(i);
      if (operation.name().equals(name) && operation.interval().equals(interval)) {
        return Optional.of(operation);
      }
    }
    return Optional.empty();
  }

  /**
   * Whether another operation has the same name and interval. Such operations are indistinguishable
   * and are not scheduled. Those that already run are left alone.
   */
  public static boolean ambiguous(Resource r, OperationDefinition operation) {
    int alike = 0;
    for (OperationDefinition other : operations(r)) {
      if (other.name().equals(operation.name()) && other.interval().equals(operation.interval())) {
        alike++;
      }
    }
    return alike > 1;
  }

  /** The resource's configured operations. */
  public static List<OperationDefinition> operations(Resource r) {
    return r.definition instanceof ResourceDefinition.Primitive p ? p.operations() : List.of();
  }

  /** The options of a configured operation, including defaults. */
  public static Map<String, String> options(
      DecisionFacts facts, Resource r, OperationDefinition operation) {
    return r.operationOptions.computeIfAbsent(
        operation, op -> values(facts, r, op.name(), op.interval(), Optional.of(op)));
  }

  private static Map<String, String> values(
      DecisionFacts facts,
      Resource r,
      String name,
      Duration interval,
      Optional<OperationDefinition> operation) {
    List<AttributeSet> own = operation.map(OperationDefinition::options).orElse(List.of());
    List<AttributeSet> defaults = r.removedFrom.orElse(facts.definitions).operationDefaults();
    if (own.isEmpty() && defaults.isEmpty()) {
      return Map.of();
    }
    RuleContext context = facts.rules.forAgent(r.agent()).forOperation(name, interval);
    Map<String, String> values = new TreeMap<>();
    AttributeSets.addMissing(values, own, context);
    AttributeSets.addMissing(values, defaults, context);
    return Collections.unmodifiableMap(values);
  }

  /** The agent parameters that apply only to this operation. */
  public static Map<String, String> parameters(
      DecisionFacts facts, Resource r, String name, Duration interval, Node node) {
    Optional<OperationDefinition> operation = find(r, name, interval);
    if (operation.isEmpty() || operation.get().parameters().isEmpty()) {
      return Map.of();
    }
    RuleContext context =
        facts.rules.forAgent(r.agent()).forOperation(name, interval).onNode(node.attributes);
    return AttributeSets.values(operation.get().parameters(), context);
  }

  /**
   * All agent parameters: the resource's parameters on the node, overridden by the operation's own.
   * The caller must not modify the result.
   *
   * @param host for a connection to a container without its own address, the container's host
   */
  public static SortedMap<String, String> given(
      DecisionFacts facts, Resource r, Node node, Map<String, String> own, Optional<Node> host) {
    SortedMap<String, String> defined = r.parameters(facts.rules, node);
    if (own.isEmpty() && host.isEmpty()) {
      return defined;
    }
    SortedMap<String, String> parameters = new TreeMap<>(defined);
    host.ifPresent(at -> parameters.putIfAbsent("addr", at.name.value()));
    parameters.putAll(own);
    return parameters;
  }

  /**
   * The settings for one execution of an operation.
   *
   * @param timeOpen true if no timeout is configured
   * @param timeoutsAllowed the number of consecutive timeouts tolerated for a recurring monitor
   * @param force whether a failed stop is retried once with force
   */
  public record Run(Duration timeout, boolean timeOpen, int timeoutsAllowed, boolean force) {}

  public static Run run(DecisionFacts facts, Resource r, String name, Duration interval) {
    Optional<OperationDefinition> operation = find(r, name, interval);
    if (operation.isEmpty() && name.equals("monitor")) {
      operation = operations(r).stream().filter(o -> o.name().equals("monitor")).findFirst();
    }
    boolean own = operation.isPresent() && operation.get().interval().equals(interval);
    Map<String, String> values =
        own ? options(facts, r, operation.get()) : values(facts, r, name, interval, operation);
    boolean watches = name.equals("monitor") && !interval.isZero();
    Optional<Duration> timeout =
        Optional.ofNullable(values.get(OptionNames.Operation.TIMEOUT)).flatMap(Durations::readAny);
    return new Run(
        timeout.orElse(DEFAULT_TIMEOUT),
        timeout.isEmpty(),
        watches ? OptionValues.score(values, OptionNames.Operation.TIMEOUTS_ALLOWED, 1) : 0,
        name.equals("stop") && OptionValues.flag(values, OptionNames.Operation.FORCE, true));
  }

  public static Duration timeout(DecisionFacts facts, Resource r, String name, Duration interval) {
    return run(facts, r, name, interval).timeout();
  }

  /** The role that a monitor applies to. Empty if none is configured. */
  public static Optional<Role> role(Map<String, String> options) {
    return Optional.ofNullable(options.get(OptionNames.Operation.ROLE))
        .flatMap(OperationOptions::role);
  }

  /** Parses a role name, including the legacy names. */
  public static Optional<Role> role(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "stopped" -> Optional.of(Role.STOPPED);
      case "started" -> Optional.of(Role.STARTED);
      case "unpromoted", "slave" -> Optional.of(Role.UNPROMOTED);
      case "promoted", "master" -> Optional.of(Role.PROMOTED);
      default -> Optional.empty();
    };
  }

  static OnFail onFail(DecisionFacts facts, Resource r, String name, Duration interval) {
    Map<String, String> options = values(facts, r, name, interval, find(r, name, interval));
    boolean stop = name.equals("stop");
    OnFail usual = usual(facts, r, name, interval);
    String text = options.get(OptionNames.Operation.ON_FAIL);
    if (text == null && name.equals("demote")) {
      text = whilePromoted(facts, r);
    }
    if (text == null && r.isPrimitive()) {
      text = AgentReactions.of(r.agent(), name).orElse(null);
    }
    if (text == null) {
      return usual;
    }
    OnFail asked =
        switch (text.toLowerCase(Locale.ROOT)) {
          case "ignore", "nothing" -> OnFail.IGNORE;
          case "stay" -> name.equals("migrate_to") ? OnFail.STAY : usual;
          case "block" -> OnFail.BLOCK;
          case "stop" -> OnFail.STOP;
          case "restart" -> OnFail.RESTART;
          case "migrate" -> OnFail.MIGRATE;
          case "restart-container" -> OnFail.RESTART_CONTAINER;
          case "standby" -> OnFail.STANDBY;
          case "fence" ->
              facts.options.fencing() ? OnFail.FENCE : stop ? OnFail.BLOCK : OnFail.STOP;
          case "demote" -> demotable(name, interval, options) ? OnFail.DEMOTE : usual;
          default -> usual;
        };
    boolean allowedForStop =
        asked == OnFail.FENCE
            || asked == OnFail.BLOCK
            || asked == OnFail.IGNORE
            || asked == OnFail.RESTART;
    return stop && !allowedForStop ? usual : asked;
  }

  /**
   * The on-fail setting of the promoted role's monitor. The value "demote" is skipped, because it
   * cannot recover from a failed demotion.
   */
  private static @Nullable String whilePromoted(DecisionFacts facts, Resource r) {
    for (OperationDefinition operation : operations(r)) {
      Map<String, String> options = options(facts, r, operation);
      boolean watches =
          operation.name().equals("monitor")
              && !operation.interval().isZero()
              && enabled(options)
              && role(options).equals(Optional.of(Role.PROMOTED));
      String text = written(operation, OptionNames.Operation.ON_FAIL);
      if (watches && text != null && !text.equalsIgnoreCase("demote")) {
        return text;
      }
    }
    return null;
  }

  /** The option as set directly on the operation, ignoring defaults and additional sets. */
  public static @Nullable String written(OperationDefinition operation, String option) {
    return operation.options().isEmpty()
        ? null
        : operation.options().getFirst().values().get(option);
  }

  private static OnFail usual(DecisionFacts facts, Resource r, String name, Duration interval) {
    boolean probe = name.equals("monitor") && interval.isZero();
    if (r.container.isPresent()) {
      return OnFail.RESTART_CONTAINER;
    }
    if (r.isRemoteConnection() && !probe && !name.equals("start")) {
      return r.managed ? OnFail.RESET_REMOTE : OnFail.STOP;
    }
    if (name.equals("stop")) {
      return facts.options.fencing() ? OnFail.FENCE : OnFail.BLOCK;
    }
    return OnFail.RESTART;
  }

  private static boolean demotable(String name, Duration interval, Map<String, String> options) {
    return name.equals("promote")
        || (name.equals("monitor")
            && !interval.isZero()
            && role(options).equals(Optional.of(Role.PROMOTED)));
  }

  public static boolean enabled(Map<String, String> options) {
    return OptionValues.flag(options, OptionNames.Operation.ENABLED, true);
  }
}
