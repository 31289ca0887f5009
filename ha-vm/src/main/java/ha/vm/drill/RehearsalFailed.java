package ha.vm.drill;

import ha.api.StatusProblem;
import ha.model.definition.Definitions;
import ha.model.job.RehearsalResult;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Rehearsals;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.util.List;

/** The latest rehearsal that was not skipped has failed. */
public record RehearsalFailed(String cause) implements ProblemKind {
  @Override
  public Message message() {
    return Message.of("the rehearsal of a failover has failed: " + cause)
        .next("the cluster repeats the rehearsal until it passes")
        .fixes(Rehearsals.RUN.after("fix the cause, then run"));
  }

  public static List<StatusProblem> find(ClusterRecord record, Definitions definitions) {
    return Rehearsals.completed(definitions, record).stream()
        .filter(RehearsalResult::hasFailed)
        .map(result ->
            StatusProblem.of(Problem.Severity.WARNING, new RehearsalFailed(result.note())))
        .toList();
  }
}
