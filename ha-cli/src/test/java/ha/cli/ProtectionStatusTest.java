package ha.cli;

import static ha.cli.SampleVerdicts.answer;
import static ha.cli.SampleVerdicts.vm;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterProtection;
import ha.api.FailoverReadiness;
import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.api.VerdictResult;
import ha.api.VmVerdict;
import ha.model.ledger.Rehearsals;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The verdict on 20 VMs in {@code hactl status}. */
class ProtectionStatusTest extends CommandTest {
  private static List<VmVerdict> twenty(IntFunction<List<VerdictAnswer>> answers) {
    return IntStream.range(0, 20)
        .mapToObj(i ->
            vm(
                "guest" + i,
                i < 18 ? Samples.ALICE : Samples.BOB,
                answers.apply(i).toArray(VerdictAnswer[]::new)))
        .toList();
  }

  private void verdictIs(List<VmVerdict> vms, VerdictReason... advice) {
    clusterIs(
        Samples.healthy()
            .withVerdict(Optional.empty(), new ClusterProtection(vms, List.of(advice))));
  }

  private String section(String arguments) {
    String out = run().width(100).hactl(arguments.split(" ")).out();
    return out.substring(out.indexOf("Protection"));
  }

  @Test
  void aProtectedClusterGetsOneLine() {
    verdictIs(List.of());
    String before = run().hactl("status").out();
    VerdictAnswer stopped =
        answer(
            VerdictQuestion.FAILOVER,
            VerdictResult.NOT_VERIFIED,
            VerdictCode.VM_STOPPED.reason("it is not running"));
    verdictIs(twenty(i -> i == 0 ? List.of(stopped) : List.of()));

    assertThat(run().hactl("status").out())
        .isEqualTo(
            before + "\n✔ 19 of 20 VMs verified: failover, migration, network, restore, alerts\n");
  }

  @Test
  void equalReasonsShareALineAndAreNoProblems() throws IOException {
    verdictIs(
        twenty(i ->
            i % 2 == 0
                ? List.of(SampleVerdicts.NO_RECIPIENT)
                : List.of(SampleVerdicts.NO_RECIPIENT, SampleVerdicts.UNTESTED_RESTORE)),
        SampleVerdicts.untestedFencing(Samples.ALICE),
        SampleVerdicts.untestedFencing(Samples.BOB),
        VerdictCode.REHEARSAL_SKIPPED.reason(Samples.ALICE, "alice has no room", Rehearsals.RUN),
        VerdictCode.REHEARSAL_SKIPPED.reason(Samples.BOB, "bob has no room", Rehearsals.RUN));

    Golden.check("status-protection", section("status"));
    Golden.check("status-protection-wide", section("status --node bob -o wide"));
    assertThat(run().hactl("status", "--problems").code()).isZero();
  }

  @Test
  void aRestoreThatIsANoFailsTheCheckForProblems() {
    VerdictAnswer no =
        answer(
            VerdictQuestion.RESTORE,
            VerdictResult.NO,
            VerdictCode.VM_NOT_BACKED_UP.reason("no backup exists yet"));
    verdictIs(List.of(SampleVerdicts.vm("web", Samples.ALICE, no)));

    Run text = run().hactl("status", "--problems");

    assertThat(text.code()).isEqualTo(ExitCode.CONDITION_FALSE);
    assertThat(text.out())
        .contains("▲ 1 VM cannot be restored", "web cannot be restored: no backup exists yet");
    assertThat(run().hactl("status", "--problems", "-o", "json").out())
        .contains("vm-not-backed-up");
    assertThat(run().hactl("status").code()).isZero();
  }

  @Test
  void aFailoverAtRiskIsNotHealthy() {
    var risk = FailoverReadiness.of(List.of()).limitedBy(FailoverReadiness.Survival.AT_RISK, "x");
    clusterIs(
        Samples.healthy()
            .withVerdict(Optional.of(risk), new ClusterProtection(List.of(), List.of())));

    Run text = run().hactl("status", "--problems");

    assertThat(text.code()).isEqualTo(ExitCode.CONDITION_FALSE);
    assertThat(text.out()).contains("▲ failover at risk").doesNotContain("healthy");
  }

  @Test
  void onlyTheWideOutputListsManyReasons() {
    verdictIs(
        twenty(i ->
            List.of(
                answer(
                    VerdictQuestion.FAILOVER,
                    VerdictResult.NO,
                    VerdictCode.FAILOVER_AT_RISK.reason("cause " + i)))));

    assertThat(section("status")).hasLineCount(8).contains("14 more");
    assertThat(section("status -o wide")).contains("cause 19");
  }
}
