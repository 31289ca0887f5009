package ha.vm.copy;

import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.jobs.JobLocks;
import ha.jobs.JobTypes;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.storage.plan.VolumeJobs;
import ha.vm.VmCluster;
import ha.vm.plan.VmJobTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CloneAndRenameTest {
  private static final ResourceId SHOP = new ResourceId("shop");

  private final VmCluster cluster =
      new VmCluster(
          TestLeader.YAML
              + """
              vms:
                web:
                  firmware: uefi
                  tpm: true
                  disks: {root: {size: 1G}, web: {size: 2G}}
                  networks: {lan: {bridge: br0}}
                  cloud-init: {address: 10.0.0.5/24, user: web}
              backup: {repository: /mnt/nas/backup, exclude: [web]}
              """);

  @BeforeEach
  void createTheOriginal() throws Refusal {
    cluster.create(WEB);
  }

  @Test
  void aCloneHasItsOwnIdentityAndOnlyReadsTheOriginal() throws Refusal {
    ManagedVolume original = cluster.volume(WEB);
    cluster.submit(copy(Map.of("cloud-init.address", "10.0.0.6/24"), Optional.empty()));
    JobPlan plan = cluster.finish().plan();

    VmRecord copy = cluster.vm(SHOP);
    assertThat(plan.vm().orElseThrow().start()).isTrue();
    assertThat(copy.uuid()).isNotEqualTo(cluster.vm(WEB).uuid());
    assertThat(copy.devices())
        .hasSameSizeAs(cluster.vm(WEB).devices())
        .doesNotContainAnyElementsOf(cluster.vm(WEB).devices());
    assertThat(cluster.volume(SHOP).disks())
        .map(ManagedVolume::bytes)
        .isEqualTo(original.disks().stream().map(ManagedVolume::bytes).toList());
    assertThat(cluster.volume(SHOP).seed().orElseThrow().files().toString())
        .contains(copy.uuid(), "shop", "10.0.0.6", "\"lock_passwd\":false")
        .doesNotContain("ssh_pwauth", "ssh_deletekeys");
    assertThat(cluster.volume(WEB)).isEqualTo(original);
    assertThat(
            Stream.concat(plan.steps().stream(), plan.rollback().stream())
                .filter(step -> step.volume().equals(original.name()))
                .map(JobStep::action))
        .containsOnly(
            JobAction.FREEZE_GUEST,
            JobAction.CREATE_SNAPSHOT,
            JobAction.THAW_GUEST,
            JobAction.CANCEL_FREEZE,
            JobAction.DELETE_SNAPSHOT);
  }

  @Test
  void aCloneDoesNotStartWithTheAddressOfTheOriginal() throws Refusal {
    assertThatThrownBy(() -> cluster.submit(copy(Map.of(), Optional.of(true))))
        .hasMessageContaining("IP address of web");
    cluster.submit(copy(Map.of(), Optional.empty()));
    assertThat(cluster.finish().plan().vm().orElseThrow().start()).isFalse();

    cluster.submit(
        VolumeRequest.ChangeVm.of(SHOP, Map.of("cloud-init.address", "10.0.0.7/24"), List.of()));
    assertThat(cluster.finish().plan().steps())
        .map(JobStep::action)
        .containsSequence(JobAction.RECORD_VM, JobAction.UPDATE_SEED);
    assertThat(cluster.volume(SHOP).seed().orElseThrow().files().toString()).contains("10.0.0.7");
  }

  @Test
  void theOriginalIsBackedUpButNotChangedDuringAClone() throws Refusal {
    cluster.submit(copy(Map.of(), Optional.empty()));
    JobLocks locks =
        new JobLocks(
            new JobTypes(List.of(VmJobTypes.TYPES, CloneJobs.TYPES), List.of()),
            cluster.leader.record.jobs());

    assertThat(locks.changer(VolumeJobs.LOCK, cluster.volume(WEB).name())).isEmpty();
    assertThat(locks.changer(VolumeJobs.LOCK, new ResourceId("shop-disk"))).isPresent();
    assertThatThrownBy(
            () -> cluster.submit(VolumeRequest.ChangeVm.of(WEB, Map.of("cpus", "1"), List.of())))
        .hasMessageContaining("is still");
  }

  @Test
  void aNewVmStartsOnTheChosenServer() throws Refusal {
    Map<String, String> settings =
        new TreeMap<>(Map.of("cloud-init.address", "10.0.0.6/24", "start-on", "nobody"));
    assertThatThrownBy(() -> cluster.submit(copy(settings, Optional.empty())))
        .hasMessageContaining("an online server");
    settings.put("start-on", "bob");

    cluster.submit(copy(settings, Optional.empty()));
    cluster.finish();

    assertThat(cluster.leader.record.history())
        .anyMatch(event -> event.text().contains("a move of shop to bob"));
    assertThat(cluster.leader.record.overrides()).isEmpty();
  }

  @Test
  void removingTheLastCloudInitSettingsSwitchesToDhcp() throws Refusal {
    cluster.submit(
        VolumeRequest.ChangeVm.of(WEB, Map.of(), List.of("cloud-init.address", "cloud-init.user")));
    cluster.finish();

    assertThat(cluster.volume(WEB).seed().orElseThrow().files().toString())
        .contains("dhcp4")
        .doesNotContain("10.0.0.5");
  }

  @Test
  void aCloudInitChangeReachesTheSeed() throws Refusal {
    VolumeRequest change =
        VolumeRequest.ChangeVm.of(WEB, Map.of("cloud-init.address", "10.0.0.7/24"), List.of());
    cluster.submit(change);
    cluster.finish();
    assertThat(cluster.volume(WEB).seed().orElseThrow().files().toString()).contains("10.0.0.7");
  }

  @Test
  void aPowerOffCountsAsAStop() throws Refusal {
    cluster.stop(WEB);
    var off =
        new OperatorOverride.TargetRole(WEB, Role.STOPPED, Optional.empty(), Optional.of(true));
    cluster.leader.commit(
        List.of(new LedgerEntry.OverrideSet(cluster.leader.now, off, "root", "")));

    cluster.submit(new VolumeRequest.RenameVm(WEB, SHOP));

    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
  }

  private static VolumeRequest copy(Map<String, String> settings, Optional<Boolean> start) {
    return new VolumeRequest.CloneVm(WEB, SHOP, Optional.empty(), new TreeMap<>(settings), start);
  }
}
