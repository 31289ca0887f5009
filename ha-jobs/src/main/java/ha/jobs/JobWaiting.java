package ha.jobs;

import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.util.List;
import java.util.Set;

/** A job cannot continue without a node. */
public record JobWaiting(long job, String title, NodeName node) implements ProblemKind {
  @Override
  public Message message() {
    return Message.of(
            "job " + job + " (" + title + ") is waiting for " + node + ", which is offline")
        .next("the job continues when the node has rejoined")
        .fixes(
            Fix.hactl("jobs", "cancel", job, "--force")
                .after("if the node is permanently lost, run"))
        .subject(Long.toString(job));
  }

  public static List<StatusProblem> find(ClusterRecord record, Set<NodeName> members) {
    return record.jobs().stream()
        .flatMap(job ->
            job.waitingFor().stream()
                .filter(node -> !members.contains(node))
                .map(node ->
                    StatusProblem.of(
                        Problem.Severity.WARNING,
                        node,
                        new JobWaiting(job.id(), job.plan().title(), node))))
        .toList();
  }
}
