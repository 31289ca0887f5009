package ha.vm.replace;

import ha.api.ReplicaSet;
import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.ReplacementDetail;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A server is being replaced.
 *
 * @param server its current name in the configuration
 * @param detail the remaining volumes, or the cause of a delay
 */
public record ReplacementPending(
    long job, NodeName node, NodeName server, ReplacementPhase phase, String detail)
    implements ProblemKind {
  /** The progress of a replacement. */
  public enum ReplacementPhase {
    RETIRING,
    WAITING,
    /** Waiting, but the other server has lost its current replica since the start. */
    OLD_DISK_NEEDED,
    JOINING,
    /** The new server is a member, but the job has not granted its vote. */
    VOTE_PENDING,
    COPYING,
    BLOCKED
  }

  @Override
  public Message message() {
    Fix repeat = Fix.hactl("init", "--replace", node);
    Fix cancel = Fix.hactl("jobs", "cancel", job).after("to end the replacement, run");
    return Message.of(
            "the replacement of %s (job %d) ".formatted(node, job)
                + switch (phase) {
                  case RETIRING -> "is migrating its VMs, and then powers it off";
                  case WAITING -> "is waiting for the new server";
                  case OLD_DISK_NEEDED -> "is waiting for the new server, but " + detail;
                  case JOINING -> "is waiting until " + server + " is a member with a vote";
                  case VOTE_PENDING -> "has not yet given the new member " + server + " its vote";
                  case COPYING -> "is copying " + detail + " to " + server;
                  case BLOCKED -> "cannot copy " + detail;
                })
        .next(
            switch (phase) {
              case RETIRING -> "the job then waits for the new server";
              case WAITING, JOINING, VOTE_PENDING ->
                  "the cluster then copies the volumes to the new server";
              case OLD_DISK_NEEDED -> "";
              case COPYING -> "each volume can fail over again when it is in sync";
              case BLOCKED -> "the cluster retries automatically";
            })
        .fixes(
            switch (phase) {
              case RETIRING, COPYING -> List.of();
              case WAITING -> List.of(repeat.after("to get a join code, run"), cancel);
              case OLD_DISK_NEEDED ->
                  List.of(
                      Fix.hactl("drbd", "status")
                          .after("keep the data disk of " + node + ", and run"));
              case JOINING ->
                  List.of(
                      Fix.run("systemctl", "enable", "--now", "had")
                          .after("on " + server + ", run"),
                      repeat.after("to repeat the join, run"));
              case VOTE_PENDING ->
                  List.of(
                      Fix.hactl("config", "edit")
                          .after(
                              "if this lasts longer than 2 minutes, remove 'votes: 0' from "
                                  + server
                                  + " with"));
              case BLOCKED ->
                  List.of(
                      repeat.after("fix the cause; to retry now, or with another --disk, run"),
                      cancel);
            })
        .needsAction(phase != ReplacementPhase.RETIRING && phase != ReplacementPhase.COPYING)
        .subject(Long.toString(job));
  }

  public static List<StatusProblem> find(
      ClusterRecord record, Set<NodeName> members, Supplier<Map<String, ReplicaSet>> replicas) {
    return ReplacementDetail.active(record.jobs()).stream()
        .map(job -> StatusProblem.of(Problem.Severity.WARNING, of(job, record, members, replicas)))
        .toList();
  }

  private static ReplacementPending of(
      Job job,
      ClusterRecord record,
      Set<NodeName> members,
      Supplier<Map<String, ReplicaSet>> replicas) {
    ReplacementDetail replacement = ReplacementDetail.of(job);
    ReplacementPhase phase;
    String detail = "";
    if (job.isAt(JobAction.WAIT_FOR_NEW_SERVER)) {
      detail = OnlyCopies.on(replacement.node(), record).currentData(replicas.get()).orElse("");
      phase = detail.isEmpty() ? ReplacementPhase.WAITING : ReplacementPhase.OLD_DISK_NEEDED;
    } else if (job.isAt(JobAction.ACTIVATE_NEW_SERVER)) {
      phase =
          replacement.successor().filter(members::contains).isPresent()
              ? ReplacementPhase.VOTE_PENDING
              : ReplacementPhase.JOINING;
    } else if (job.isAt(JobAction.WAIT_FOR_NEW_REPLICAS)) {
      List<ResourceId> remaining =
          new ReplacementProgress(record, job)
              .remaining().stream().map(ManagedVolume::name).toList();
      List<String> obstacles =
          replacement.obstacles().stream()
              .filter(obstacle -> remaining.contains(obstacle.volume()))
              .map(ReplacementDetail.ReplacementObstacle::text)
              .toList();
      phase = obstacles.isEmpty() ? ReplacementPhase.COPYING : ReplacementPhase.BLOCKED;
      detail =
          obstacles.isEmpty()
              ? Phrases.few(remaining.isEmpty() ? List.of("the VMs") : remaining, 3, ", ")
              : Phrases.few(obstacles, 3, "; ");
    } else {
      phase = ReplacementPhase.RETIRING;
    }
    return new ReplacementPending(
        job.id(), replacement.node(), replacement.server(), phase, detail);
  }
}
