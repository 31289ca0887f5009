package ha.core.controller.state;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentReactions;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.history.OperationOutcome;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.FailureBan;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import ha.policy.options.AttributeSets;
import ha.policy.options.RuleContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which results are failures, and when a banned resource is retried. Most causes are
 * temporary, such as a switch without power, an address in use, or a device or server that is not
 * up yet. As in Pacemaker, a failed OCF agent waits for a cleanup or {@code failure-timeout}.
 */
public final class FailureRules {
  static final Duration FIRST_RETRY = Duration.ofSeconds(10);
  static final Duration MAX_RETRY = Duration.ofMinutes(5);

  /** The on-fail reactions that last until an administrator intervenes. */
  private static final Set<String> LASTING = Set.of("stop", "standby", "block");

  /** The on-fail reactions that still apply after the resource has stopped. */
  private static final Set<String> OUTLASTING_STOP = Set.of("stop", "standby");

  private FailureRules() {}

  /**
   * The entry that records this result, if it is a failure.
   *
   * @param asked false for an agent's asynchronous failure report, which has the form of a probe
   * @param streak see {@link CrashLoops#streak}
   */
  public static Optional<LedgerEntry> failure(
      OperationRecord result,
      boolean asked,
      NodeName node,
      Optional<Integer> streak,
      ControllerView view,
      Instant at) {
    IndexedDefinitions indexed = view.indexed().orElseThrow();
    boolean probe = result.key().probes();
    boolean neverRan = result.status() == Status.CANCELLED || result.status() == Status.PENDING;
    if ((probe && asked) || OperationOutcome.isAsPlanned(result) || neverRan) {
      return Optional.empty();
    }
    Optional<String> reaction = reaction(result, indexed, at);
    if (reaction.equals(Optional.of("ignore"))) {
      return Optional.empty();
    }
    boolean fatal =
        result.operation().equals("stop")
            || (result.operation().equals("start") && startFailureIsFatal(indexed.definitions()));
    boolean lasts = reaction.filter(LASTING::contains).isPresent();
    Optional<Integer> counted = streak.filter(_ -> !fatal && !lasts);
    Optional<Instant> retryAt =
        counted
            .filter(n -> n >= FailureBan.CRASH_LOOP_FAILURES)
            .map(n -> at.plus(CrashLoops.pause(n)))
            .or(() -> lasts ? Optional.empty() : retryAt(result, node, view.record(), at));
    return Optional.of(
        new LedgerEntry.OperationFailed(
            at,
            result.resource(),
            node,
            result.operation(),
            result.interval(),
            result.exitCode(),
            cause(result),
            fatal,
            retryAt,
            counted));
  }

  /** The agent's reason for a failure, or a description if it gave none. */
  public static String cause(OperationRecord result) {
    return result.status() == Status.DONE && !result.exitReason().isBlank()
        ? result.exitReason()
        : ResultText.describe(result);
  }

  /**
   * The failures that still apply after a stop, until {@code hactl cleanup} clears them. They are
   * numbered to sort before the rest of the node's history.
   */
  public static List<OperationRecord> lasting(
      NodeName node,
      NodeHistory history,
      IndexedDefinitions indexed,
      ClusterRecord record,
      Instant at) {
    return history.failingAtStop().stream()
        .filter(
            op -> record.failure(op.resource(), node, op.operation(), op.interval()).isPresent())
        .filter(op -> reaction(op, indexed, at).filter(OUTLASTING_STOP::contains).isPresent())
        .map(op -> op.numbered(0))
        .toList();
  }

  /**
   * Whether an interrupted operation still waits for its stop. A cleanup must not replace that stop
   * with a probe (safety rule S6), unless {@code on-fail: block} leaves the resource to a person.
   */
  public static boolean needsStop(
      ResourceId resource, NodeHistory history, ControllerView view, Instant at) {
    List<OperationRecord> results = history.latest(resource);
    return !results.isEmpty()
        && InterruptedOperation.isRecordedBy(results.getLast())
        && view.indexed()
            .flatMap(indexed -> reaction(results.getLast(), indexed, at))
            .filter("block"::equals)
            .isEmpty();
  }

  /** The {@code on-fail} value, with rules evaluated at the given time. Empty if it is not set. */
  public static Optional<String> reaction(
      OperationRecord result, IndexedDefinitions indexed, Instant at) {
    return indexed
        .primitive(result.resource())
        .flatMap(primitive -> reaction(primitive, result.key(), indexed.definitions(), at));
  }

  /** The {@code on-fail} value for an operation that has no result yet. */
  public static Optional<String> reaction(
      Primitive primitive, OperationKey key, Definitions definitions, Instant at) {
    List<AttributeSet> own =
        primitive.operations().stream()
            .filter(o -> o.name().equals(key.operation()) && o.interval().equals(key.interval()))
            .flatMap(o -> o.options().stream())
            .toList();
    RuleContext context =
        RuleContext.at(at)
            .forAgent(primitive.agent())
            .forOperation(key.operation(), key.interval());
    Map<String, String> values = new TreeMap<>();
    AttributeSets.addMissing(values, own, context);
    AttributeSets.addMissing(values, definitions.operationDefaults(), context);
    return Optional.ofNullable(values.get(OptionNames.Operation.ON_FAIL))
        .or(() -> AgentReactions.of(primitive.agent(), key.operation()));
  }

  /** The delay doubles with each consecutive failure. A period of stable operation resets it. */
  private static Optional<Instant> retryAt(
      OperationRecord result, NodeName node, ClusterRecord record, Instant at) {
    if (result.agent().standard().equals("ocf") || result.operation().equals("stop")) {
      return Optional.empty();
    }
    Duration delay =
        record
            .failure(result.resource(), node, result.operation(), result.interval())
            .flatMap(former -> former.retryAt().map(then -> Duration.between(former.last(), then)))
            .map(former -> former.multipliedBy(2))
            .orElse(FIRST_RETRY);
    return Optional.of(at.plus(Durations.min(delay, MAX_RETRY)));
  }

  private static boolean startFailureIsFatal(Definitions definitions) {
    return !definitions
        .clusterOption(OptionNames.Cluster.START_FAILURE_IS_FATAL)
        .equals(Optional.of("false"));
  }
}
