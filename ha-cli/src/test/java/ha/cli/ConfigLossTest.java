package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApplyAnswer;
import ha.api.ApplyAnswer.KeptSections;
import ha.api.ApplyRequest;
import ha.api.ConfigLoss;
import ha.api.ConfigLoss.LossKind;
import ha.api.Endpoints;
import ha.api.PlanSummary;
import ha.model.ResourceId;
import ha.model.ledger.Revision;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that change the configuration, and the losses that they permit. */
class ConfigLossTest extends CommandTest {
  private static final String YAML =
      """
      cluster: {name: one, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}}
      resources:
        data: {agent: dummy}
        web: {agent: dummy}
      backup: {repository: /mnt/nas}
      """;
  private static final List<ConfigLoss> LOSSES =
      List.of(
          new ConfigLoss(LossKind.VM, "db", "db is removed"),
          new ConfigLoss(LossKind.ALERTS, "alerts", "all alerts end"));

  @BeforeEach
  void clusterHasAConfiguration() {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, Instant.EPOCH, YAML, "root", ""));
  }

  private void leaderFinds(Optional<List<ConfigLoss>> losses, Optional<KeptSections> kept) {
    daemon()
        .on(
            Endpoints.APPLY,
            request ->
                new ApplyAnswer(
                    12,
                    List.of(),
                    "+changed\n",
                    PlanSummary.EMPTY,
                    Optional.of(13L).filter(_ -> !request.dryRun()),
                    Optional.of("7.40"),
                    List.of(),
                    losses.map(all ->
                        all.stream()
                            .filter(
                                loss -> !loss.isAllowedBy(request.removeVms(), request.allowLoss()))
                            .toList()),
                    kept));
  }

  private Run hactl(String line) {
    return run().width(400).typing(YAML).hactl(line.split(" ", -1));
  }

  private List<ApplyRequest> commits() {
    return daemon().received(ApplyRequest.class).stream().filter(one -> !one.dryRun()).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply - --yes", "apply - --dry-run", "config rollback 3 --yes"})
  void onlyTheNamesPermitTheLosses(String command) {
    leaderFinds(Optional.of(LOSSES), Optional.empty());

    Run refused = hactl(command);
    assertThat(refused.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(refused.err())
        .contains("db is removed; all alerts end", "--remove-vm db --allow-loss alerts");
    assertThat(refused.out().contains("+changed")).isEqualTo(command.contains("--dry-run"));
    Run json = hactl(command + " --remove-vm db --output json");
    assertThat(json.out() + json.err()).contains("\"ALERTS\"").doesNotContain("\"VM\"");
    assertThat(commits()).isEmpty();

    assertThat(hactl(command + " --remove-vm db --allow-loss alerts").code()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply - --yes", "config rollback 3 --yes"})
  void anOlderLeaderNeedsExplicitConsent(String command) {
    leaderFinds(Optional.empty(), Optional.empty());

    assertThat(hactl(command).err()).contains("upgrade-required", "--allow-loss unchecked");
    assertThat(commits()).isEmpty();

    assertThat(hactl(command + " --allow-loss unchecked").code()).isZero();
    assertThat(commits()).hasSize(1);
  }

  @Test
  void aRefusedEditNamesTheCommandThatAppliesIt() {
    assertThat(ConfigLoss.refusal(LOSSES, Path.of("draft.yaml")).fixes().getLast().command())
        .containsExactly(
            "hactl", "apply", "draft.yaml", "--remove-vm", "db", "--allow-loss", "alerts");
  }

  @Test
  void aRemovalByNamePermitsOnlyThatResourceAndWorksWithAnOlderLeader() {
    leaderFinds(Optional.empty(), Optional.empty());

    assertThat(hactl("resource remove data --yes").code()).isZero();

    assertThat(commits().getFirst().removeVms()).containsExactly(new ResourceId("data"));
    assertThat(commits().getFirst().allowLoss()).containsExactly("volume:data");
  }

  @Test
  void aRollbackCommitsThePreviewedTextAndReportsWhatItKept() {
    String merged = YAML + "alerts: {team: {mail: root}}\n";
    leaderFinds(Optional.of(List.of()), Optional.of(new KeptSections(List.of("alerts"), merged)));

    assertThat(hactl("config rollback 3 --output json").out()).contains("the current 'alerts'");

    assertThat(commits()).extracting(ApplyRequest::yaml).containsExactly(merged);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --max-rate 50M         | ''
          --keep daily=02,last=1 | keep-daily=2 keep-last=1
          --schedule never       | backup-schedule
          --check-days 0         | repository-check
          --test-schedule never  | restore-test
          /mnt/other             | repository
          """)
  void theBackupSetupPermitsOnlyTheLossesOfItsOptions(String options, String names) {
    leaderFinds(Optional.of(List.of()), Optional.empty());
    daemon().fail(Endpoints.SET_UP_BACKUP, ApiError.upgradeRequired("the test ends here"));

    hactl("vm backup setup " + options);

    ApplyRequest request = daemon().received(ApplyRequest.class).getFirst();
    assertThat(String.join(" ", request.allowLoss())).isEqualTo(names);
    assertThat(request.removeVms()).isEmpty();
  }
}
