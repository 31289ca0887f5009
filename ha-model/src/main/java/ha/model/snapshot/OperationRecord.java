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
 * One operation in a node's history. {@link ha.model.history} interprets it. In JSON, the
 * components are flattened into one object.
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

  /** A record without migration, parameter or import details. */
  public OperationRecord(
      OperationKey key, AgentRef agent, int callId, Answer answer, Timing timing) {
    this(key, agent, callId, answer, timing, Migration.NONE, Given.UNKNOWN, Imported.NOTHING);
  }

  /**
   * The record of a planned operation, still without its call ID.
   *
   * @param began the wall-clock start time; absent if it never started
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

  /** Empty for a recurring monitor, which must be reissued when any agent setting changes. */
  private static String guestDigest(PlannedAction.Operation action) {
    return action.interval().isZero()
        ? GuestDigest.of(action.agent(), action.base(), action.parameters())
        : "";
  }

  /** The record of a planned operation that never started. */
  public static OperationRecord cancelled(PlannedAction.Operation action, String why) {
    return of(action, Status.CANCELLED, -1, why, Optional.empty(), Optional.empty());
  }

  /**
   * The agent's result.
   *
   * @param exitCode OCF numbers; meaningless unless {@code status} is {@link Status#DONE}
   * @param expectedExitCode the code that the plan expected, or -1
   * @param exitReason the agent's message
   */
  public record Answer(Status status, int exitCode, int expectedExitCode, String exitReason) {}

  /**
   * The times of the operation, by the node's clock (UTC).
   *
   * @param lastRun when it began
   * @param lastChange when its result last changed
   */
  public record Timing(
      Optional<Instant> lastRun, Optional<Instant> lastChange, Optional<Duration> executionTime) {
    /** The timing of an operation with a single result. */
    public static Timing of(Optional<Instant> began, Optional<Duration> took) {
      return new Timing(began, began, took);
    }
  }

  /** The source and target of {@code migrate_to} and {@code migrate_from}. */
  public record Migration(Optional<NodeName> migrationSource, Optional<NodeName> migrationTarget) {
    public static final Migration NONE = new Migration(Optional.empty(), Optional.empty());
  }

  /**
   * Digests that detect parameter changes. A digest is empty if it is unknown.
   *
   * @param parametersDigest covers all parameters
   * @param restartDigest covers the parameters whose change needs a restart
   * @param restartParameters their names; absent if the agent cannot reload
   * @param openDigest covers the non-secret parameters, or is the {@link GuestDigest} of a VM. If
   *     it matches, other differences are ignored
   * @param secretParameters the names of the secret parameters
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
   * Details that only a Pacemaker history has.
   *
   * @param lastFailure true for the separate record of the last unexpected result
   * @param lockedSince when a clean shutdown locked the resource to the node
   * @param container the resource's container, if only the history names it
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

  /** Returns a copy with this call ID. */
  public OperationRecord numbered(int number) {
    return new OperationRecord(key, agent, number, answer, timing, migration, given, imported);
  }

  /** Returns a copy whose order relative to operations on other nodes is unknown. */
  public OperationRecord undated() {
    Timing undated = new Timing(timing.lastRun(), Optional.empty(), timing.executionTime());
    return new OperationRecord(key, agent, callId, answer, undated, migration, given, imported);
  }

  /** Returns a non-recurring copy. */
  public OperationRecord once() {
    OperationKey once = new OperationKey(resource(), operation(), Duration.ZERO);
    return new OperationRecord(once, agent, callId, answer, timing, migration, given, imported);
  }

  /** Returns a copy with another result. */
  public OperationRecord answered(Answer other) {
    return new OperationRecord(key, agent, callId, other, timing, migration, given, imported);
  }

  /** Returns a copy with other parameter digests. */
  public OperationRecord given(Given other) {
    return new OperationRecord(key, agent, callId, answer, timing, migration, other, imported);
  }

  /** Returns a copy that lists the parameters whose change needs a restart. */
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
