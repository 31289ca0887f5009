package ha.policy.facts;

import ha.model.Role;
import ha.model.plan.Reason;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import java.util.Optional;

/** What follows from the failures of a resource on a node. */
final class FailureReaction {
  private FailureReaction() {}

  /** The resource is active there. */
  static void whenActive(DecisionFacts facts, Resource r, Node node, OperationResults reader) {
    OnFail onFail = reader.onFail();
    if (node.unclean) {
      // Fencing the node settles it, but for a connection that rests after a failure.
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
          r.setNextRole(Role.STOPPED, Reason.of("on-fail", what(r, node, reader) + ": stop"));
      case RESTART, RESET_REMOTE, RESTART_CONTAINER, MIGRATE, STANDBY, FENCE -> {}
    }
    common(facts, r, node, reader);
    r.failed = true;
    if (onFail != OnFail.BLOCK) {
      r.stopNeeded = true;
    }
  }

  /** The resource is not active there, but may have failed. */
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
            r,
            node,
            what + "; the node is put on standby",
            "its resources move away",
            "hactl cleanup " + r.base() + " --node " + node);
      }
      case MIGRATE ->
          r.scores.add(node.index, -Scores.INFINITY, Reason.of("on-fail", what + ": move away"));
      case RESTART_CONTAINER ->
          r.container.ifPresent(container -> container.restartFor(r, node, what));
      case RESET_REMOTE -> resetRemote(facts, r, what);
      case IGNORE, STAY, DEMOTE, RESTART, BLOCK, STOP -> {}
    }
  }

  /** A remote node whose connection was lost may be anything until it was fenced. */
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
      r.setNextRole(Role.STOPPED, Reason.of("reconnect", what + ": it is tried again later"));
    }
  }

  /**
   * It goes on where it is, and so does what it stands on, until its failure is forgotten; not
   * where it must end anyway.
   */
  private static void stay(DecisionFacts facts, Resource r, Node node, OperationResults reader) {
    if (node.shutdown || !facts.quorate || r.targetRole.equals(Optional.of(Role.STOPPED))) {
      return;
    }
    String why = what(r, node, reader) + "; " + r + " goes on there";
    FailedMigrations.hold(r, node, why);
    facts.warn(
        r,
        node,
        why,
        "it stays, with what it needs, until that failure is forgotten",
        "mend the cause, then: hactl cleanup "
            + r.base()
            + "; or hactl restart "
            + r.base()
            + ", which stops it and starts it where it may run");
  }

  private static void block(DecisionFacts facts, Resource r, Node node, OperationResults reader) {
    r.block(what(r, node, reader));
    facts.error(
        r,
        node,
        r.blockReason + "; " + r + " is blocked",
        "",
        "make sure of its state by hand, then: hactl cleanup " + r.base());
  }

  private static String what(Resource r, Node node, OperationResults reader) {
    if (reader.failure().isEmpty()) {
      return r + " failed on " + node;
    }
    OperationRecord op = reader.failure().get();
    String cause =
        op.exitReason().isEmpty()
            ? switch (op.status()) {
              case TIMED_OUT -> "timed out";
              case UNKNOWN -> "has an unknown outcome";
              case DONE, ERROR, ERROR_HARD, ERROR_FATAL -> "failed with exit code " + op.exitCode();
              case PENDING, CANCELLED, NOT_SUPPORTED, NOT_INSTALLED, NOT_CONNECTED, INVALID ->
                  "failed";
            }
            : "failed ('" + op.exitReason() + "')";
    return op.operation() + " of " + r + " on " + node + " " + cause;
  }
}
