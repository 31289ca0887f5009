package ha.policy.facts;

import ha.model.Role;
import ha.model.plan.Reason;
import ha.model.plan.ResourceProblems;
import ha.model.plan.ResourceProblems.LiveMigrationFailed;
import ha.model.plan.ResourceProblems.ResourceBlocked;
import ha.model.plan.ResourceProblems.StandbyAfterFailure;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import java.util.Optional;

/** Applies the on-fail policy to the failures of a resource on a node. */
final class FailureReaction {
  private FailureReaction() {}

  static void whenActive(DecisionFacts facts, Resource r, Node node, OperationResults reader) {
    OnFail onFail = reader.onFail();
    if (node.unclean) {
      // Fencing recovers the resource, but a connection still waits for its reconnect interval.
      if (onFail == OnFail.RESET_REMOTE) {
        rest(facts, r, what(r, node, reader));
      }
      return;
    }
    switch (onFail) {
      case IGNORE -> {
        return;
      }
      case STAY -> {
        stay(facts, r, node, reader);
        return;
      }
      case DEMOTE -> {
        r.failed = true;
        r.demoteNeeded = true;
        return;
      }
      case BLOCK -> block(facts, r, node, reader);
      case STOP ->
          r.setNextRole(
              Role.STOPPED, Reason.of("on-fail", what(r, node, reader) + ", and on-fail is stop"));
      case RESTART, RESET_REMOTE, RESTART_CONTAINER, MIGRATE, STANDBY, FENCE -> {}
    }
    common(facts, r, node, reader);
    r.failed = true;
    if (onFail != OnFail.BLOCK) {
      r.stopNeeded = true;
    }
  }

  /** Handles a resource that is inactive on the node but may have failed there. */
  static void whenStopped(DecisionFacts facts, Resource r, Node node, OperationResults reader) {
    if (!node.unclean) {
      common(facts, r, node, reader);
    }
  }

  private static void common(DecisionFacts facts, Resource r, Node node, OperationResults reader) {
    String what = what(r, node, reader);
    switch (reader.onFail()) {
      case FENCE -> {
        if (node.online) {
          facts.mustFence(node, what);
        }
      }
      case STANDBY -> {
        node.standby = true;
        node.standbyOnFail = true;
        facts.warn(
            r, node, new StandbyAfterFailure(r.id, node.name, operation(reader), result(reader)));
      }
      case MIGRATE ->
          r.scores.add(
              node.index,
              -Scores.INFINITY,
              Reason.of("on-fail", what + ", so it must move to another node"));
      case RESTART_CONTAINER ->
          r.container.ifPresent(container -> container.restartFor(r, node, what));
      case RESET_REMOTE -> resetRemote(facts, r, what);
      case IGNORE, STAY, DEMOTE, RESTART, BLOCK, STOP -> {}
    }
  }

  /** After a lost connection, the state of a remote node is unknown until it is fenced. */
  private static void resetRemote(DecisionFacts facts, Resource r, String what) {
    r.failAndStop();
    if (facts.options.fencing()) {
      r.remoteNode
          .filter(remote -> remote.standing != Standing.FENCED)
          .ifPresent(remote -> facts.mustFence(remote, what));
    }
    rest(facts, r, what);
  }

  private static void rest(DecisionFacts facts, Resource r, String what) {
    if (RemoteFailures.reconnects(facts, r)) {
      r.setNextRole(
          Role.STOPPED, Reason.of("reconnect", what + "; the connection is retried later"));
    }
  }

  /**
   * Keeps the resource and its dependencies on the node until the failure is cleared, unless the
   * resource must stop anyway.
   */
  private static void stay(DecisionFacts facts, Resource r, Node node, OperationResults reader) {
    boolean stopRequested =
        r.orphan || facts.options.stopAll() || r.targetRole.equals(Optional.of(Role.STOPPED));
    if (node.shutdown || !facts.quorate || stopRequested) {
      return;
    }
    var problem = new LiveMigrationFailed(r.id, node.name, operation(reader), result(reader));
    facts.failedMigrations.add(new MigrationHolds.FailedSource(r, node, problem));
  }

  private static void block(DecisionFacts facts, Resource r, Node node, OperationResults reader) {
    r.block(what(r, node, reader));
    facts.error(r, node, new ResourceBlocked(r.id, node.name, operation(reader), result(reader)));
  }

  private static String what(Resource r, Node node, OperationResults reader) {
    return ResourceProblems.describe(r.id, node.name, operation(reader), result(reader));
  }

  private static String operation(OperationResults reader) {
    return reader.failure().map(OperationRecord::operation).orElse("");
  }

  private static String result(OperationResults reader) {
    return reader.failure().map(FailureReaction::result).orElse("");
  }

  private static String result(OperationRecord op) {
    if (!op.exitReason().isEmpty()) {
      return "failed ('" + op.exitReason() + "')";
    }
    return switch (op.status()) {
      case TIMED_OUT -> "timed out";
      case UNKNOWN -> "has an unknown outcome";
      case DONE, ERROR, ERROR_HARD, ERROR_FATAL -> "failed with exit code " + op.exitCode();
      case PENDING, CANCELLED, NOT_SUPPORTED, NOT_INSTALLED, NOT_CONNECTED, INVALID -> "failed";
    };
  }
}
