package ha.daemon.controller.state;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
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
 * Which results count as failures of an operation, and when the resource is tried again where they
 * bar it from the node. After a failure most causes pass by themselves: a switch without power, an
 * address that is taken, a device or a server that is not there yet. Where a script of the Open
 * Cluster Framework failed, it waits for cleanup or {@code failure-timeout}, as with Pacemaker.
 */
public final class FailureRules {
  static final Duration FIRST_RETRY = Duration.ofSeconds(10);
  static final Duration LONGEST_RETRY = Duration.ofMinutes(5);

  /** Reactions that hold until a person has looked. */
  private static final Set<String> LASTING = Set.of("stop", "standby", "block");

  /** Reactions for which the stop that follows from a failure does not make up. */
  private static final Set<String> OUTLASTING_STOP = Set.of("stop", "standby");

  private FailureRules() {}

  /**
   * The entry that counts this result, if it is a failure.
   *
   * @param asked whether somebody ordered the operation; an agent that notices the end of what it
   *     watches says so unasked, as if a probe had found it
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
   * Failures that hold although their resource was stopped since, until {@code hactl cleanup} has
   * taken them from the record; as if they were older than all that the node's history tells.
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
  public static boolean owesStop(
      ResourceId resource, NodeHistory history, ControllerView view, Instant at) {
    List<OperationRecord> results = history.latest(resource);
    return !results.isEmpty()
        && InterruptedOperation.isRecordedBy(results.getLast())
        && view.indexed()
            .flatMap(indexed -> reaction(results.getLast(), indexed, at))
            .filter("block"::equals)
            .isEmpty();
  }

  /** What {@code on-fail} says, with rules as of a time; empty if it is written nowhere. */
  public static Optional<String> reaction(
      OperationRecord result, IndexedDefinitions indexed, Instant at) {
    return indexed
        .primitive(result.resource())
        .flatMap(primitive -> reaction(primitive, result.key(), indexed.definitions(), at));
  }

  /** The same for an operation that has not ended yet. */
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
    return Optional.ofNullable(values.get(OptionNames.Operation.ON_FAIL));
  }

  /**
   * Later after each failure in a row: what runs again for a while has the former ones forgotten.
   */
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
    return Optional.of(at.plus(Durations.min(delay, LONGEST_RETRY)));
  }

  private static boolean startFailureIsFatal(Definitions definitions) {
    return !definitions
        .clusterOption(OptionNames.Cluster.START_FAILURE_IS_FATAL)
        .equals(Optional.of("false"));
  }
}
