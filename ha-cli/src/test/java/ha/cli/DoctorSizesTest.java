package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.model.ResourceId;
import ha.model.Sha256;
import ha.model.definition.Definitions;
import ha.model.ledger.Revision;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import ha.model.yaml.YamlReader;
import ha.vm.InlineVms;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code hactl doctor} for a VM with 64 GiB of memory and a 2 TiB disk. */
final class DoctorSizesTest extends CommandTest {
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes:
        alice: {links: [10.0.0.1]}
        bob: {links: [10.0.0.2]}
      vms:
        vm1: {hypervisor: xen, memory: 64G, disks: {root: {size: 2048G}}, networks: {lan: {bridge: br0}}}
      """;
  private static final ManagedVolume VOLUME = volume("vm1-disk", 2L << 40, Optional.empty());

  private static ManagedVolume volume(
      String name, long bytes, Optional<VolumeFileSystem> fileSystem) {
    return new ManagedVolume(
        new ResourceId(name),
        Sha256.hex(name).substring(0, 16),
        bytes,
        bytes,
        100,
        7900,
        Stream.of(Samples.ALICE, Samples.BOB)
            .map(node -> new ManagedVolume.Backing(node, "10.0.9.1", "ha", "lv", Optional.empty()))
            .toList(),
        fileSystem,
        true,
        VerifyState.NONE,
        Optional.empty());
  }

  @Test
  void aVmWithoutABackupIsAWarning() {
    assertThat(doctor("")).contains("[vm-not-backed-up]", "hactl vm backup setup REPOSITORY");
    assertThat(doctor("backup: {repository: /mnt/nas, exclude: [vm1]}"))
        .contains("[vm-not-backed-up]", "hactl vm backup run vm1");
    assertThat(doctor("backup: {repository: /mnt/nas}")).doesNotContain("vm-not-backed-up");
  }

  @Test
  void aRoundMustFitItsSchedule() {
    assertThat(doctor("backup: {repository: /mnt/nas, schedules: {vm1: '0 */6 * * *'}}"))
        .doesNotContain("backup-round-too-long");
    assertThat(doctor("backup: {repository: /mnt/nas, schedules: {vm1: '0 */4 * * *'}}"))
        .contains("[backup-round-too-long]");
  }

  @Test
  void aLargeBackupDelaysAFrequentOne() {
    ManagedVolume files =
        volume(
            "files",
            1L << 30,
            Optional.of(new VolumeFileSystem(VolumeFileSystem.Type.EXT4, "/srv")));
    assertThat(
            doctor(
                "backup: {repository: /mnt/nas, schedule: '0 * * * *', schedules: {vm1: '02:00'}}",
                files))
        .contains("scheduled backups of files are skipped");
  }

  @Test
  void aScheduleThatNeverRunsIsAWarning() {
    assertThat(doctor("backup: {repository: /mnt/nas, schedule: '0 2 30 2 *'}"))
        .contains("never runs");
  }

  @Test
  void longWorkIsEstimated() {
    assertThat(doctor("backup: {repository: /mnt/nas}"))
        .contains(
            "a round of backups 5 h",
            "9 min 64 GiB of memory, if the guests are idle",
            "a full resynchronization 29 h");
    assertThat(run().hactl("doctor", "-o", "json").out()).contains("estimates", "BACKUP_ROUND");
  }

  private String doctor(String backup, ManagedVolume... more) {
    Definitions definitions = YamlReader.definitionsIn("f", YAML).orElseThrow();
    VmRecord vm =
        InlineVms.record(
            new ResourceId("vm1"),
            definitions.vms().firstEntry().getValue(),
            new VmPlatform("pvh", "", List.of()),
            VOLUME);
    daemon()
        .on(Endpoints.STATUS, _ -> Samples.healthy())
        .on(Endpoints.CONFIG, _ -> new Revision(12, Samples.NOW, YAML + backup + "\n", "root", ""))
        .on(
            Endpoints.MANAGED_VOLUMES,
            _ ->
                new ManagedVolumeList(
                    Stream.concat(Stream.of(VOLUME), Stream.of(more)).toList(), List.of(vm)));
    return run().hactl("doctor").out().replaceAll("\\s+", " ");
  }
}
