package ha.core.api.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.StatusProblem;
import ha.backup.BackupProblems;
import ha.core.api.HandlerScene;
import ha.core.api.status.NodeProblems;
import ha.core.api.status.TokenExpiring;
import ha.core.api.view.LinkProblems;
import ha.jobs.MovePlanner.ClusterFault;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.backup.BackupSubject;
import ha.model.job.FaultId;
import ha.model.ledger.LedgerEntry;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.policy.Scheduler;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ServerFaultsTest extends HandlerScene {
  @Test
  void includesTheProblemsOfTheStatusAndTheFailoverCheck() {
    members = Set.of(ALICE);
    commit(new LedgerEntry.FenceConfirmed(AT, BOB, new Incarnation(1), "pdu", "cluster", ""));
    assertThat(new LiveMoves(leading(), activeConfig.orElseThrow(), Scheduler::decide).faults())
        .map(fault -> fault.id().code().value())
        .contains("node-offline", "failover-at-risk");
  }

  @Test
  void aFailedLinkIsTheSameFaultForBothLeaders() {
    assertThat(ids(BOB, new LinkProblems.LinkDown(BOB, 0, "10.0.0.2")))
        .hasSize(1)
        .isEqualTo(ids(ALICE, new LinkProblems.LinkDown(ALICE, 0, "10.0.0.1")))
        .isNotEqualTo(ids(BOB, new LinkProblems.LinkDown(BOB, 1, "10.0.1.2")));
  }

  @Test
  void theSameProblemOnAnotherServerIsAnotherFault() {
    assertThat(ids(BOB, new NodeProblems.OtherHostProblem(BOB, "refused", "", "")))
        .isNotEqualTo(ids(ALICE, new NodeProblems.OtherHostProblem(ALICE, "refused", "", "")));
  }

  @Test
  void aDelayedBackupAndAnExpiringTokenAreNoFaults() {
    assertThat(ids(BOB, new BackupProblems.BackupMissed(BackupSubject.SubjectKind.CLUSTER, "bob")))
        .isEmpty();
    var token = StatusProblem.of(Problem.Severity.WARNING, new TokenExpiring("ann", AT));
    assertThat(ServerFaults.among(List.of(token), List.of(), List.of())).isEmpty();
  }

  private static List<FaultId> ids(NodeName node, ProblemKind kind) {
    return ServerFaults.among(
            List.of(StatusProblem.of(Problem.Severity.WARNING, node, kind)), List.of(), List.of())
        .stream()
        .map(ClusterFault::id)
        .toList();
  }
}
