package ha.model.plan;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The problems that a plan reports about the failures and the state of a resource. */
public interface ResourceProblems {
  static Fix cleanup(ResourceId resource) {
    return Fix.hactl("cleanup", resource.base());
  }

  /** The usual fix for failures, on one node or on all. */
  static Fix cleanupAfterRepair(ResourceId resource, Optional<NodeName> node) {
    Fix all = cleanup(resource).after("fix the cause, then run");
    return node.map(one -> all.with("--node", one)).orElse(all);
  }

  /**
   * A failed operation in words.
   *
   * @param operation empty if it is unknown
   * @param result such as {@code timed out}
   */
  static String describe(ResourceId resource, NodeName node, String operation, String result) {
    return operation.isEmpty()
        ? resource + " failed on " + node
        : operation + " of " + resource + " on " + node + " " + result;
  }

  /** A problem whose text quotes the result of the operation that caused it. */
  interface AfterFailure extends ProblemKind {
    ResourceId resource();

    NodeName node();

    String operation();

    String result();

    default String failure() {
      return describe(resource(), node(), operation(), result());
    }
  }

  /** The result of {@code on-fail: standby}. */
  record StandbyAfterFailure(ResourceId resource, NodeName node, String operation, String result)
      implements AfterFailure {
    @Override
    public Message message() {
      return Message.of(failure() + "; the node is put on standby")
          .next("the node's resources move to other nodes")
          .fixes(cleanupAfterRepair(resource, Optional.of(node)))
          .needsAction(true);
    }
  }

  /** The result of {@code on-fail: stay}. */
  record LiveMigrationFailed(ResourceId resource, NodeName node, String operation, String result)
      implements AfterFailure {
    @Override
    public Message message() {
      return Message.of(failure() + "; " + resource + " keeps running there")
          .next(
              "the resource stays on "
                  + node
                  + ", with its dependencies, until the failure is cleared")
          .fixes(
              cleanupAfterRepair(resource, Optional.empty()),
              Fix.hactl("restart", resource.base())
                  .after("move the resource by stopping and starting it"))
          .needsAction(true);
    }
  }

  /** A move was planned as a live migration, and would now need a stop. */
  record MigrationImpossible(ResourceId resource, NodeName node, NodeName target)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              resource + " cannot migrate live to " + target + " now, and keeps running on " + node)
          .next(
              "the migration starts when it is possible again, unless the standby or move has"
                  + " ended")
          .fixes(
              Fix.hactl("status", "--node", target).after("check the target"),
              Fix.hactl("stop", resource.base()).after("stop the resource"))
          .needsAction(true);
    }
  }

  /** The result of {@code on-fail: block}, or of a failed stop without fencing. */
  record ResourceBlocked(ResourceId resource, NodeName node, String operation, String result)
      implements AfterFailure {
    @Override
    public Message message() {
      return Message.of(failure() + "; " + resource + " is blocked")
          .fixes(
              cleanup(resource)
                  .after(
                      "check the state of the resource on "
                          + node
                          + " and fix it manually, then run"));
    }
  }

  /** The limit that the failures of a resource on a node have reached. */
  enum FailureLimit {
    /** The failure required fencing the node. */
    FENCING,
    /** The default limit for failures shortly after a start. */
    CRASH_LOOP,
    MIGRATION_THRESHOLD,
    /** One failure is enough, for example a failed start. */
    SINGLE_FAILURE
  }

  /** The automatic retry of a resource on the node where it failed. */
  enum Retry {
    NONE,
    SCHEDULED,
    IF_NO_OTHER_NODE
  }

  /**
   * Failures ban the resource from a node. The status reports all bans of a resource together.
   *
   * @param operation the operation that required fencing; otherwise empty
   * @param failureTimeout zero if the failures do not expire
   */
  record ResourceBanned(
      ResourceId resource,
      NodeName node,
      FailureLimit limit,
      String operation,
      Score failures,
      Score threshold,
      Retry retry,
      Duration failureTimeout)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(resource + " " + failedOn(List.of(node)))
          .next(nextStep())
          .fixes(cleanupAfterRepair(resource, Optional.of(node)))
          .needsAction(retry == Retry.NONE && failureTimeout.isZero());
    }

    private String nextStep() {
      if (limit == FailureLimit.FENCING) {
        return "to avoid fencing the node again, the cluster does not start the resource on that"
            + " node until you run hactl cleanup";
      }
      return switch (retry) {
        case SCHEDULED -> "the cluster retries it there";
        case IF_NO_OTHER_NODE ->
            "the cluster retries the resource on that node if no other node runs the resource";
        case NONE ->
            failureTimeout.isZero()
                ? ""
                : "the failures expire after " + Durations.text(failureTimeout);
      };
    }

    /** The text without its subject, for all nodes on which the resource failed in this way. */
    public String failedOn(List<NodeName> nodes) {
      String on = "on " + Phrases.list(nodes);
      return switch (limit) {
        case FENCING -> "failed " + on + ", and its failed " + operation + " required fencing";
        case CRASH_LOOP ->
            "failed repeatedly "
                + on
                + " shortly after it started (the default failure limit applies because"
                + " 'migration-threshold' is not set)";
        case MIGRATION_THRESHOLD ->
            "failed %s %s (migration-threshold is %s)"
                .formatted(Phrases.times(failures.value()), on, threshold);
        case SINGLE_FAILURE -> "failed " + on;
      };
    }
  }

  /** The values of the resource option {@code multiple-active}. */
  enum MultipleActive {
    STOP_START,
    STOP_ONLY,
    STOP_UNEXPECTED,
    BLOCK
  }

  /** The resource was found on more than one node. */
  record ResourceMultipleActive(ResourceId resource, List<NodeName> nodes, MultipleActive policy)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              resource + " is active on " + nodes.size() + " nodes at once: " + Phrases.list(nodes))
          .next(
              switch (policy) {
                case STOP_START ->
                    "the cluster stops the resource on all nodes and then starts it on one node";
                case STOP_UNEXPECTED ->
                    "the cluster stops the resource on all nodes except the node where it is"
                        + " expected to run";
                case STOP_ONLY -> "the cluster stops it on all nodes";
                case BLOCK -> "";
              })
          .fixes(
              policy == MultipleActive.BLOCK
                  ? List.of(
                      cleanup(resource)
                          .after("stop the resource manually on all nodes but one, then run"))
                  : List.of());
    }
  }

  /** The resource's ticket was lost, and the loss policy is {@code freeze}. */
  record ResourceFrozen(ResourceId resource, String ticket) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(resource + " is frozen: ticket " + ticket + " was lost")
          .next("the cluster manages the resource again when the ticket is granted")
          .fixes(
              Fix.hactl("ticket", "grant", ticket)
                  .after("make sure that no other site has the ticket, then run"))
          .needsAction(true)
          .subject(ticket);
    }
  }
}
