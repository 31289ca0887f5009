package ha.storage.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.VolumeRequest.ConfirmDefaults;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.backup.BackupSettings;
import ha.model.definition.Definitions;
import ha.model.definition.HangingDiskTimeout;
import ha.model.definition.TakeoverWindow;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NewDefault;
import ha.model.ledger.Rehearsals;
import ha.model.ledger.Revision;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.yaml.YamlReader;
import ha.storage.feature.StorageFeature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The cluster has a handwritten configuration from an older release. */
final class DefaultsConfirmationTest {
  private static final ResourceId DISK = new ResourceId("disk");
  private static final String YAML =
      TestLeader.YAML
          + """
            disk: {agent: drbd, with: {resource: disk}, promotable: {notify: true}}
          backup: {repository: /mnt/nas}
          """;

  private final TestLeader leader = new TestLeader(StorageFeature.JOBS);

  DefaultsConfirmationTest() {
    leader.configure(YAML);
    var volume =
        new ManagedVolume(
            DISK,
            "id",
            1,
            1,
            100,
            7800,
            List.of(),
            Optional.empty(),
            true,
            VerifyState.NONE,
            Optional.empty());
    leader.commit(List.of(new LedgerEntry.VolumeChanged(leader.now, DISK, Optional.of(volume))));
  }

  @Test
  void theChecksNeedNoConfirmation() {
    BackupSettings backup = active().backup().orElseThrow();
    assertThat(backup.checkParts()).contains(30);
    assertThat(backup.restoreTest().schedule()).contains("0 0 16 ? * SAT");
    assertThat(backup.restoreTest().count()).contains(1);
    assertThat(backup.maxBaseAge()).isEmpty();
    assertThat(Rehearsals.isScheduled(active())).isTrue();
  }

  @Test
  void fencesAndDeletionsWaitForTheConfirmationOfAllEffects() throws Refusal {
    assertThatThrownBy(() -> confirm(List.of("takeover-window")))
        .hasMessageContaining("preview lacked");
    assertThat(TakeoverWindow.of(active())).isEmpty();
    assertThat(HangingDiskTimeout.of(active())).isEmpty();
    assertThat(active().backup().orElseThrow().allVolumes()).isEmpty();
    assertThat(pending())
        .containsExactly("takeover-window", "hanging-disk-timeout", "all-volumes", "verify");

    confirm(pending());
    assertThat(leader.yaml()).isEqualTo(YAML);
    leader.configure(YAML + "# Edited.");

    assertThat(TakeoverWindow.of(active())).isPresent();
    assertThat(HangingDiskTimeout.of(active())).contains(Duration.ofMinutes(3));
    assertThat(active().backup().orElseThrow().allVolumes()).isPresent();
    assertThat(leader.record.volume(DISK).orElseThrow().verify().schedule()).isPresent();
    assertThat(pending()).isEmpty();
  }

  @Test
  void explicitValuesStay() throws Refusal {
    leader.configure(
        YAML.replace("name: test", "name: test, takeover-window: 0s, hanging-disk-timeout: 1min")
            .replace("/mnt/nas", "/mnt/nas, all-volumes: false"));
    assertThat(pending()).containsExactly("verify");
    assertThat(HangingDiskTimeout.of(active())).contains(Duration.ofMinutes(1));

    confirm(pending());

    assertThat(TakeoverWindow.of(active())).isEmpty();
    assertThat(active().backup().orElseThrow().allVolumes()).isEmpty();
  }

  @Test
  void onlyANewClusterConfirmsThemItself() {
    assertThat(DefaultsConfirmation.owed(active(), leader.record)).isEmpty();
    leader.commit(
        List.of(
            new LedgerEntry.DefinitionsApplied(leader.now, YAML, "root", "")
                .withNewDefaults(false)));
    assertThat(TakeoverWindow.of(active())).isEmpty();
    assertThat(DefaultsConfirmation.owed(active(), leader.record))
        .containsExactly("takeover-window", "hanging-disk-timeout", "all-volumes");
  }

  private void confirm(List<String> keys) throws Refusal {
    leader.submit(new ConfirmDefaults(keys), false, List.of());
  }

  private Definitions active() {
    return revision()
        .definitions(yaml -> YamlReader.definitionsIn("cluster.yaml", yaml))
        .orElseThrow();
  }

  private Revision revision() {
    return leader.record.revision().orElseThrow();
  }

  private List<String> pending() {
    return NewDefault.pending(revision(), active(), leader.record.vms(), leader.record.volumes())
        .stream()
        .map(NewDefault::key)
        .toList();
  }
}
