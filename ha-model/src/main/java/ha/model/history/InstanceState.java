package ha.model.history;

import ha.model.Role;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import java.util.List;
import java.util.Optional;

/**
 * The state of an instance on a node, derived from its operations, oldest first.
 *
 * <pre>
 *                  as expected              failed                    pending
 * start            started                  runs                      runs
 * stop             stopped                  runs (promoted: 8, 9)
 * promote          promoted                 promoted                  promoted
 * demote           unpromoted               unpromoted, or promoted
 * migrate_to       sent                     runs                      runs
 * migrate_from     started                  runs
 * monitor, probe   stopped (7), promoted    runs (promoted: 8, 9)
 *                  (8), else runs
 * probe that finds it impossible            stopped
 * others           runs                     runs
 *
 * 7, 8, 9   exit codes: not running, running promoted, failed promoted
 * runs      started, if it was not known to be more
 * sent      stopped, once the target has it; until then it may run here
 * </pre>
 *
 * <p>An expected "not running" result means stopped. A failure remains until a later start, stop or
 * promotion succeeds. A successful monitor clears only its own failures.
 *
 * @param role empty if unknown
 * @param isRoleCertain whether the agent has reported if the instance is promoted
 * @param isSent whether the source reports a completed outgoing live migration
 * @param failure the latest failure that has not been cleared
 */
public record InstanceState(
    Optional<Role> role, boolean isRoleCertain, boolean isSent, Optional<OperationRecord> failure) {
  public static final InstanceState UNKNOWN =
      new InstanceState(Optional.empty(), false, false, Optional.empty());

  /** After these operations, oldest first. */
  public static InstanceState of(List<OperationRecord> operations) {
    InstanceState state = UNKNOWN;
    for (OperationRecord op : operations) {
      state = state.after(op, OperationOutcome.of(op));
    }
    return state;
  }

  /** The state after one more operation. */
  public InstanceState after(OperationRecord op, OperationOutcome outcome) {
    return switch (outcome) {
      case NOTHING -> this;
      case UNDER_WAY -> begun(op);
      case AS_EXPECTED -> succeeded(op);
      case FAILED, FAILED_HERE, FAILED_EVERYWHERE -> failed(op);
    };
  }

  private InstanceState begun(OperationRecord op) {
    return switch (op.operation()) {
      case "start", "migrate_to" -> running();
      case "promote" -> in(Role.PROMOTED);
      case String ignored -> this;
    };
  }

  private InstanceState succeeded(OperationRecord op) {
    InstanceState next = isMadeUpForBy(op) ? failing(Optional.empty()) : this;
    int exit = OperationOutcome.exitCode(op);
    if (exit == OcfExitCode.NOT_RUNNING) {
      return next.in(Role.STOPPED);
    }
    return switch (op.operation()) {
      case "start", "migrate_from" -> next.in(Role.STARTED);
      case "stop" -> next.in(Role.STOPPED);
      case "promote" -> next.in(Role.PROMOTED);
      case "demote" -> next.in(Role.UNPROMOTED);
      case "migrate_to" ->
          new InstanceState(Optional.of(Role.STOPPED), isRoleCertain, true, next.failure);
      case "monitor" ->
          next.in(exit == OcfExitCode.RUNNING_PROMOTED ? Role.PROMOTED : next.runningRole());
      case String ignored -> next.running();
    };
  }

  /** Whether this successful operation clears the earlier failure. */
  public boolean isMadeUpForBy(OperationRecord op) {
    return switch (op.operation()) {
      case "start", "stop", "promote", "migrate_from" -> true;
      case "monitor" ->
          op.exitCode() == OcfExitCode.NOT_RUNNING || failure.filter(f -> !isSame(f, op)).isEmpty();
      case String ignored -> op.exitCode() == OcfExitCode.NOT_RUNNING;
    };
  }

  private static boolean isSame(OperationRecord one, OperationRecord other) {
    return one.operation().equals(other.operation()) && one.interval().equals(other.interval());
  }

  private InstanceState failed(OperationRecord op) {
    InstanceState next = failing(Optional.of(op));
    return switch (op.operation()) {
      case "promote" -> next.in(Role.PROMOTED);
      case "demote" -> new InstanceState(Optional.of(Role.UNPROMOTED), false, false, next.failure);
      // If the agent itself reported the failed migration, the resource still runs here.
      case "migrate_to" -> (op.status() == Status.DONE ? this : next).running();
      case "migrate_from" -> next.running();
      case String ignored when OperationOutcome.isImpossible(op) -> next.in(Role.STOPPED);
      case String ignored ->
          OperationOutcome.isFoundPromoted(op) ? next.in(Role.PROMOTED) : next.running();
    };
  }

  /** Returns a copy with a confirmed role. */
  public InstanceState in(Role known) {
    return new InstanceState(Optional.of(known), true, false, failure);
  }

  /** Returns a copy that is active, keeping any known active role. */
  public InstanceState running() {
    return new InstanceState(Optional.of(runningRole()), isRoleCertain, false, failure);
  }

  private Role runningRole() {
    return role.filter(Role::isActive).orElse(Role.STARTED);
  }

  /** Returns a copy with the given failure, or none. */
  public InstanceState failing(Optional<OperationRecord> with) {
    return new InstanceState(role, isRoleCertain, isSent, with);
  }

  /** Whether any part of the resource may be active. */
  public boolean mayRun() {
    return isSent || role.filter(Role::isActive).isPresent();
  }

  /** Whether the instance is or may be promoted. */
  public boolean mayBePromoted() {
    return role.filter(r -> r == Role.PROMOTED || (r.isActive() && !isRoleCertain)).isPresent();
  }
}
