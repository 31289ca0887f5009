package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Order;
import ha.api.PlanSummary;
import ha.api.StatusProblem;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code hactl cancel}, and moves that interrupt a service or fail. */
class PendingRequestsTest extends CommandTest {
  private static final ResourceId WEB = new ResourceId("web");

  @Test
  void cancelListsOnlyRequests() {
    assertThat(run().hactl("cancel").out()).isEqualTo("No requests are pending.\n");
    ClusterStatus healthy = Samples.healthy();
    clusterIs(
        Samples.cluster(
            healthy.quorum(),
            healthy.leader(),
            healthy.nodes(),
            healthy.resources(),
            Stream.<OperatorOverride>of(
                    new OperatorOverride.ClusterMaintenance(Optional.empty()),
                    new OperatorOverride.Restart(WEB, Optional.of(Samples.NOW.plusSeconds(600))))
                .map(o -> new OverrideFact(o, Samples.NOW.minusSeconds(300), "root@bob", "update"))
                .toList(),
            List.of()));

    assertThat(run().hactl("cancel").out())
        .containsSubsequence("restart/web", "by root@bob", "expires", "update")
        .doesNotContain("maintenance");
    assertThat(run().hactl("restart", "web", "--yes").out()).contains("hactl cancel restart/web");
  }

  @Test
  void cancelSendsTheRequest() {
    assertThat(run().hactl("cancel", "restart", "web", "--reason", "later").out())
        .contains("✔ canceled restart/web");
    assertThat(orders()).last().isEqualTo(new Order.CancelOrder("restart/web", "later"));
  }

  @Test
  void cancelTakesOneRequest() {
    assertThat(run().hactl("cancel", "restart/web", "move/web").err()).contains("only one request");
    assertThat(orders()).isEmpty();
  }

  @Test
  void aMoveAsksBeforeAnInterruptionOnlyOnATerminal() {
    orderWouldCause(
        new PlanSummary(
            List.of(), List.of(new PlanSummary.Downtime(WEB, Duration.ZERO)), List.of()));

    Run declined = run().terminal().typing("n\n").hactl("move", "web", "--to", "alice");
    assertThat(declined.out()).contains("Move web? [y/N]");
    assertThat(declined.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(orders()).as("only the preview").hasSize(1);

    Run script = run().hactl("move", "web", "--to", "alice");
    assertThat(script.out()).contains("This interrupts web.");
    assertThat(script.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void aFailedMoveOfAGroupShowsTheProblemOfItsMember() {
    ClusterStatus healthy = Samples.healthy();
    StatusProblem failure =
        StatusProblem.of(
            Problem.Severity.WARNING,
            Optional.of(new ResourceId("web-server")),
            Optional.of(Samples.BOB),
            new StartFailed());
    clusterIs(
        Samples.cluster(
            healthy.quorum(),
            healthy.leader(),
            healthy.nodes(),
            healthy.resources(),
            List.of(),
            List.of(failure)));

    Run run = run().hactl("move", "web", "--to", "bob");

    assertThat(run.out())
        .containsSubsequence(
            "✖ web was not moved to bob; web runs on alice",
            "Problems",
            failure.text(),
            "hactl cleanup web-server");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  private record StartFailed() implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("web-server failed to start on bob: invalid nginx.conf")
          .fixes(Fix.hactl("cleanup", "web-server"));
    }
  }
}
