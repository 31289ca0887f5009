package ha.policy.facts;

import ha.model.Role;
import ha.model.history.InstanceState;
import ha.model.history.OperationOutcome;
import ha.model.plan.Reason;
import ha.model.snapshot.FailureBan;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Answer;
import ha.model.snapshot.OperationRecord.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives a resource's state and on-fail reaction from its operations on a node, oldest first. */
final class OperationResults {
  private final DecisionFacts facts;
  private final Resource r;
  private final Node node;
  private final List<OperationRecord> operations;
  private InstanceState state = InstanceState.UNKNOWN;
  private OnFail onFail = OnFail.IGNORE;
  private boolean dangling;

  private final List<OperationRecord> expired = new ArrayList<>(0);

  OperationResults(DecisionFacts facts, Resource r, Node node, List<OperationRecord> operations) {
    this.facts = facts;
    this.r = r;
    this.node = node;
    this.operations = operations;
  }

  /** Empty if the role is unknown. */
  Optional<Role> role() {
    return state.role().map(role -> role == Role.STARTED ? r.startedRole() : role);
  }

  OnFail onFail() {
    return onFail;
  }

  Optional<OperationRecord> failure() {
    return state.failure();
  }

  /** The resource was migrated away, but not yet stopped here. */
  boolean danglingMigration() {
    return dangling;
  }

  /** Whether the operation is an expired failure. */
  boolean expired(OperationRecord op) {
    return expired.contains(op);
  }

  void readAll() {
    operations.forEach(this::read);
  }

  private void read(OperationRecord op) {
    OperationOutcome outcome = OperationOutcome.of(op, r.managed);
    if (outcome.isFailure() && tooOld(op)) {
      expired.add(op);
      if (hopeless(op, outcome)) {
        state = state.failing(Optional.of(op));
        onFail = onFail.or(OnFail.BLOCK);
      }
      return;
    }
    switch (outcome) {
      case NOTHING -> {}
      case UNDER_WAY -> {
        if (!forgotten(op)) {
          pending(op);
        }
      }
      case AS_EXPECTED -> {
        OutdatedFailures.read(facts, r, node, op);
        succeeded(op);
      }
      case FAILED, FAILED_HERE, FAILED_EVERYWHERE -> {
        OutdatedFailures.read(facts, r, node, op);
        failed(op, outcome);
      }
    }
  }

  private boolean tooOld(OperationRecord op) {
    if (r.failureTimeout.isZero() || RemoteFailures.waitsForFence(facts, r, op)) {
      return false;
    }
    return FailCounts.old(facts, r, node, op) && FailCounts.effective(facts, r, node) == 0;
  }

  /**
   * Pacemaker cannot distinguish a pending operation from one whose result was lost, and assumes
   * the latter after the failure-timeout. Native histories have no such ambiguity.
   */
  private boolean forgotten(OperationRecord op) {
    return HistoryReader.isPacemakers(node.attributes) && tooOld(op);
  }

  private void pending(OperationRecord op) {
    state = state.after(op, OperationOutcome.UNDER_WAY);
    switch (op.operation()) {
      case "start" -> {
        r.pendingStart = node;
        // Pacemaker moves a starting resource with a stop. We migrate it after the start.
        r.liveMigration &= !HistoryReader.isPacemakers(node.attributes);
      }
      case "stop" -> r.liveMigration &= !isStoppingHere();
      case "migrate_to" -> MigrationHistory.pending(facts, r, node, op);
      default -> {}
    }
    // A pending probe does not reserve the instance, so another node may use it.
    if (r.pendingNode == null && !op.key().probes()) {
      r.pendingNode = node;
    }
  }

  /**
   * Whether the pending stop ends a healthy resource. A migration would adopt that stop as its last
   * step, and then send a resource that no longer runs.
   */
  private boolean isStoppingHere() {
    return !HistoryReader.isPacemakers(node.attributes)
        && state.mayRun()
        && state.failure().isEmpty()
        && operations.stream()
            .noneMatch(
                op -> op.operation().equals("migrate_to") && OperationOutcome.isAsPlanned(op));
  }

  private void succeeded(OperationRecord op) {
    InstanceState before = state;
    state = before.after(op, OperationOutcome.AS_EXPECTED);
    boolean absent = op.exitCode() == OcfExitCode.NOT_RUNNING;
    if (before.isMadeUpForBy(op)) {
      if (lasts() && !(absent && op.operation().equals("monitor"))) {
        state = state.failing(before.failure());
      } else {
        onFail = OnFail.IGNORE;
      }
    }
    if (op.operation().equals("stop")) {
      dangling = false;
    } else if (state.isSent()) {
      sent(op, before);
    }
  }

  /** Whether the failure needs an administrator or fencing. A later success does not clear it. */
  private boolean lasts() {
    return switch (onFail) {
      case RESET_REMOTE -> RemoteFailures.reconnects(facts, r);
      case IGNORE, STAY, DEMOTE, RESTART, RESTART_CONTAINER, BLOCK -> false;
      case MIGRATE, STOP, STANDBY, FENCE -> true;
    };
  }

  /** Whether a stop failed with a hard error on a node that cannot be fenced. */
  private boolean hopeless(OperationRecord op, OperationOutcome outcome) {
    return op.operation().equals("stop")
        && outcome == OperationOutcome.FAILED_HERE
        && !facts.canFence(node);
  }

  /** A failure that a reboot did not cure, such as a failing probe, must not fence again. */
  private boolean wasFencedFor() {
    return FailCounts.causedFence(r, node)
        .flatMap(FailureCount::ban)
        .equals(Optional.of(FailureBan.FENCED));
  }

  private OnFail reaction(OperationRecord op, OperationOutcome outcome) {
    OnFail asked = OperationOptions.onFail(facts, r, op.operation(), op.interval());
    if (hopeless(op, outcome) || (asked == OnFail.FENCE && wasFencedFor())) {
      return OnFail.BLOCK;
    }
    boolean nothingThere = OperationOutcome.isImpossible(op);
    boolean nobodySaidThatItGoesOn = asked == OnFail.STAY && op.status() != Status.DONE;
    boolean notInstalled = asked == OnFail.IGNORE && op.status() == Status.NOT_INSTALLED;
    return nothingThere || notInstalled || nobodySaidThatItGoesOn ? OnFail.RESTART : asked;
  }

  private void failed(OperationRecord op, OperationOutcome outcome) {
    OnFail reaction = reaction(op, outcome);
    boolean stoppedWithContainer =
        reaction == OnFail.RESTART_CONTAINER && op.operation().equals("stop");
    if (reaction == OnFail.IGNORE || stoppedWithContainer) {
      ignored(op, outcome);
      r.failureIgnored = true;
      if (stoppedWithContainer) {
        state = state.failing(Optional.of(op));
        onFail = onFail.or(reaction);
      }
      return;
    }
    state = state.after(op, outcome).failing(Optional.of(op));
    onFail = onFail.or(reaction);
    switch (op.operation()) {
      case "stop" ->
          r.scores.add(
              node.index,
              -Scores.INFINITY,
              Reason.of("failed-stop", "stopping " + r + " on " + node + " failed"));
      case "demote" -> {
        if (reaction == OnFail.BLOCK) {
          state = state.in(Role.PROMOTED);
          r.setNextRole(
              Role.STOPPED, Reason.of("failure", "demoting " + r + " on " + node + " failed"));
        }
      }
      case "migrate_to" -> {
        if (reaction != OnFail.STAY) {
          MigrationHistory.sendingFailed(facts, r, node, op);
        }
      }
      case "migrate_from" -> MigrationHistory.receivingFailed(facts, r, node, op);
      default -> {}
    }
    bans(op, outcome, reaction);
  }

  /** Treats an ignored failure as success. A monitor result still updates the role. */
  private void ignored(OperationRecord op, OperationOutcome outcome) {
    if (!op.operation().equals("monitor")) {
      succeeded(op.answered(new Answer(Status.DONE, expectedOf(op), expectedOf(op), "")));
    } else if (!saysNothing(op)) {
      state = state.after(op, outcome).failing(state.failure());
    }
  }

  /**
   * If the resource was expected to be stopped, Pacemaker discards an ignored failure and probes
   * again if the state is unknown. In a native history, a resource that may be active is treated as
   * active.
   */
  private boolean saysNothing(OperationRecord op) {
    return HistoryReader.isPacemakers(node.attributes)
        && expectedOf(op) == OcfExitCode.NOT_RUNNING
        && !OperationOutcome.isFoundPromoted(op);
  }

  /** Bans the resource from this node or from all nodes, depending on the failure. */
  private void bans(OperationRecord op, OperationOutcome outcome, OnFail reaction) {
    if (reaction == OnFail.STOP) {
      r.setNextRole(
          Role.STOPPED,
          Reason.of(
              "on-fail",
              op.operation()
                  + " of "
                  + r
                  + " on "
                  + node
                  + " failed, and 'on-fail' is set to 'stop'"));
      r.orAnonymousClone()
          .scores
          .forbidAll(Reason.of("on-fail", r + " failed, and 'on-fail' is set to 'stop'"));
    }
    String words =
        r + " cannot run: " + op.operation() + " on " + node + " failed with " + words(op);
    if (op.operation().equals("start") && Retries.isDue(facts, r, node)) {
      return;
    }
    if (outcome == OperationOutcome.FAILED_HERE) {
      r.orAnonymousClone().scores.add(node.index, -Scores.INFINITY, Reason.of("hard-error", words));
    } else if (outcome == OperationOutcome.FAILED_EVERYWHERE) {
      r.orAnonymousClone().scores.forbidAll(Reason.of("fatal-error", words));
    }
  }

  /** Handles a successful migrate_to on the source node. */
  private void sent(OperationRecord op, InstanceState before) {
    switch (MigrationHistory.sent(facts, r, node, op)) {
      case ELSEWHERE -> dangling = true;
      case UNDECIDED, STAYS -> state = before.running();
      case HERE -> {
        state = before.running();
        onFail = onFail.or(OnFail.RESTART);
      }
    }
  }

  private static int expectedOf(OperationRecord op) {
    return op.expectedExitCode() >= 0 ? op.expectedExitCode() : OcfExitCode.OK;
  }

  private static String words(OperationRecord op) {
    return op.exitReason().isEmpty()
        ? "exit code " + OperationOutcome.exitCode(op)
        : "'" + op.exitReason() + "'";
  }
}
