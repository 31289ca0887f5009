package ha.model.snapshot;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.plan.PlannedAction;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * One operation in a node's history. What it means is said by {@link ha.model.history}. As JSON the
 * parts stand side by side in one object.
 *
 * @param callId order of the calls on the node; -1 for one that is pending
 */
public record OperationRecord(
    @JsonUnwrapped OperationKey key,
    AgentRef agent,
    int callId,
    @JsonUnwrapped Answer answer,
    @JsonUnwrapped Timing timing,
    @JsonUnwrapped Migration migration,
    @JsonUnwrapped Given given,
    @JsonUnwrapped Imported imported) {

  /** One of which no more is known. */
  public OperationRecord(
      OperationKey key, AgentRef agent, int callId, Answer answer, Timing timing) {
    this(key, agent, callId, answer, timing, Migration.NONE, Given.UNKNOWN, Imported.NOTHING);
  }

  /**
   * What a node writes down of an operation that a plan ordered; still without its number.
   *
   * @param began wall clock; absent if it never did
   * @param took absent if it has not ended
   */
  public static OperationRecord of(
      PlannedAction.Operation action,
      Status status,
      int exitCode,
      String exitReason,
      Optional<Instant> began,
      Optional<Duration> took) {
    return new OperationRecord(
        action.key(),
        action.agent(),
        0,
        new Answer(status, exitCode, action.expectedExitCode(), exitReason),
        Timing.of(began, took),
        new Migration(action.migrationSource(), action.migrationTarget()),
        new Given(
            Fingerprint.of(action.parameters()),
            "",
            Optional.empty(),
            guestDigest(action),
            List.of()),
        Imported.NOTHING);
  }

  /** A recurring monitor has none, so that it is reissued with changed agent settings. */
  private static String guestDigest(PlannedAction.Operation action) {
    return action.interval().isZero()
        ? GuestDigest.of(action.agent(), action.base(), action.parameters())
        : "";
  }

  /** Of an operation that a plan ordered and that never began. */
  public static OperationRecord cancelled(PlannedAction.Operation action, String why) {
    return of(action, Status.CANCELLED, -1, why, Optional.empty(), Optional.empty());
  }

  /**
   * What the agent said.
   *
   * @param exitCode OCF numbers; meaningless unless {@code status} is {@link Status#DONE}
   * @param expectedExitCode what the plan that ordered it expected, -1 for none
   * @param exitReason the agent's own words
   */
  public record Answer(Status status, int exitCode, int expectedExitCode, String exitReason) {}

  /**
   * When it was, by the node's clock (UTC).
   *
   * @param lastRun when it began
   * @param lastChange when its result last changed
   */
  public record Timing(
      Optional<Instant> lastRun, Optional<Instant> lastChange, Optional<Duration> executionTime) {
    /** Of what began then, and ended once. */
    public static Timing of(Optional<Instant> began, Optional<Duration> took) {
      return new Timing(began, began, took);
    }
  }

  /** From where to where, of {@code migrate_to} and {@code migrate_from}. */
  public record Migration(Optional<NodeName> migrationSource, Optional<NodeName> migrationTarget) {
    public static final Migration NONE = new Migration(Optional.empty(), Optional.empty());
  }

  /**
   * What tells whether it would be given the same parameters now. Digests are empty if unknown.
   *
   * @param parametersDigest of all parameters
   * @param restartDigest of those whose change needs a restart
   * @param restartParameters which those are; absent where the agent cannot take over changes
   * @param openDigest of those that are no secrets, or the {@link GuestDigest} of a VM. If it
   *     matches, other differences are ignored
   * @param secretParameters which are secrets
   */
  public record Given(
      String parametersDigest,
      String restartDigest,
      Optional<List<String>> restartParameters,
      String openDigest,
      List<String> secretParameters) {
    public static final Given UNKNOWN = new Given("", "", Optional.empty(), "", List.of());

    public Given {
      restartParameters = restartParameters.map(List::copyOf);
      secretParameters = List.copyOf(secretParameters);
    }
  }

  /**
   * What only the history of a Pacemaker cluster says.
   *
   * @param lastFailure kept apart because it was not what was expected
   * @param lockedSince when the resource was bound to the node because that left cleanly
   * @param container in which the resource lived, where it was known by that alone
   */
  public record Imported(
      boolean lastFailure, Optional<Instant> lockedSince, Optional<ResourceId> container) {
    public static final Imported NOTHING = new Imported(false, Optional.empty(), Optional.empty());
  }

  /** How an operation ended. */
  public enum Status {
    /** Still running, or never reported. */
    PENDING,
    /** The agent answered; see the exit code. */
    DONE,
    CANCELLED,
    TIMED_OUT,
    /** The agent does not know the operation. */
    NOT_SUPPORTED,
    /** The agent could not be run. */
    ERROR,
    /** Must not be tried on this node again. */
    ERROR_HARD,
    /** Must not be tried anywhere. */
    ERROR_FATAL,
    NOT_INSTALLED,
    NOT_CONNECTED,
    INVALID,
    /** Nothing is known of the outcome. Never the same as stopped. */
    UNKNOWN
  }

  public ResourceId resource() {
    return key.resource();
  }

  public String operation() {
    return key.operation();
  }

  public Duration interval() {
    return key.interval();
  }

  public Status status() {
    return answer.status();
  }

  public int exitCode() {
    return answer.exitCode();
  }

  public int expectedExitCode() {
    return answer.expectedExitCode();
  }

  public String exitReason() {
    return answer.exitReason();
  }

  public Optional<Instant> lastChange() {
    return timing.lastChange();
  }

  public Optional<NodeName> migrationSource() {
    return migration.migrationSource();
  }

  public Optional<NodeName> migrationTarget() {
    return migration.migrationTarget();
  }

  /** The same with its place in the order of the calls on its node. */
  public OperationRecord numbered(int number) {
    return new OperationRecord(key, agent, number, answer, timing, migration, given, imported);
  }

  /** The same, where nobody knows whether it was before or after what other nodes did. */
  public OperationRecord undated() {
    Timing undated = new Timing(timing.lastRun(), Optional.empty(), timing.executionTime());
    return new OperationRecord(key, agent, callId, answer, undated, migration, given, imported);
  }

  /** The same, as if it were not repeated. */
  public OperationRecord once() {
    OperationKey once = new OperationKey(resource(), operation(), Duration.ZERO);
    return new OperationRecord(once, agent, callId, answer, timing, migration, given, imported);
  }

  /** The same with another answer. */
  public OperationRecord answered(Answer other) {
    return new OperationRecord(key, agent, callId, other, timing, migration, given, imported);
  }

  /** The same, as if it had been given this. */
  public OperationRecord given(Given other) {
    return new OperationRecord(key, agent, callId, answer, timing, migration, other, imported);
  }

  /** The same, which knows that a change of these parameters needs a restart. */
  public OperationRecord restartingFor(Collection<String> names, String digest) {
    return given(
        new Given(
            given.parametersDigest(),
            digest,
            Optional.of(List.copyOf(names)),
            given.openDigest(),
            given.secretParameters()));
  }
}
