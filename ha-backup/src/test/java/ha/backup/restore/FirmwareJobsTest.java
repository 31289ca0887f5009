package ha.backup.restore;

import static ha.backup.RestoreCluster.asNew;
import static ha.vm.VmCluster.WEB;
import static ha.vm.plan.FirmwareSamples.BACKUP;
import static ha.vm.plan.FirmwareSamples.PLAIN;
import static ha.vm.plan.FirmwareSamples.SECURE;
import static ha.vm.plan.FirmwareSamples.attached;
import static ha.vm.plan.FirmwareSamples.creations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.backup.RestoreCluster;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.backup.BackupManifest;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.vm.DiskImage;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.UefiFirmware;
import ha.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Restores of VMs with UEFI or a TPM. */
final class FirmwareJobsTest {
  private RestoreCluster cluster = new RestoreCluster(TestLeader.YAML + BACKUP + SECURE);

  @Test
  void aRestoreCopiesTheStateInsteadOfCreatingIt() throws Refusal {
    cluster.create(WEB);
    ResourceId copy = new ResourceId("copy");
    cluster.submit(asNew("copy", cluster.backUp(WEB)));
    List<JobStep> steps = cluster.finish().plan().steps();
    assertThat(creations(steps)).isEmpty();
    assertThat(steps).filteredOn(step -> step.action() == JobAction.FILL_FROM_BACKUP).hasSize(3);
    assertThat(attached(cluster.vm(copy))).isEqualTo(attached(cluster.vm(WEB)));
    assertThat(cluster.vm(copy).stored()).allMatch(one -> cluster.volume(copy).isAt(one.source()));
    assertThat(cluster.volume(copy).disk(1).hasExactSize()).isTrue();
  }

  @Test
  void aRestoreOnAnotherDistributionUsesItsFirmware() throws Refusal {
    cluster.create(WEB);
    BackupManifest backup = cluster.backUp(WEB);
    cluster.firmwarePackages = List.of(FirmwarePackage.SWTPM, FirmwarePackage.SWTPM_TOOLS);
    cluster.otherFirmware =
        Optional.of(
            new UefiFirmware(
                "/usr/share/edk2/ovmf/OVMF_CODE.secboot.fd", DiskImage.ImageFormat.RAW));
    assertThat(cluster.submit(asNew("copy", backup)).warnings())
        .anyMatch(warning -> warning.contains("recovery key"));
    cluster.finish();
    assertThat(cluster.vm(new ResourceId("copy")).platform().uefi())
        .isEqualTo(cluster.otherFirmware);
  }

  @Test
  void aRestoreRefusesMissingState() throws Refusal {
    VmRecord vm = cluster.create(WEB);
    BackupManifest backup = cluster.backUp(WEB);
    assertThatThrownBy(
            () -> cluster.submit(asNew("copy", backup.withFiles(backup.files().subList(0, 2)))))
        .hasMessageContaining("does not describe all its disks");
    cluster = new RestoreCluster(TestLeader.YAML + BACKUP + PLAIN);
    cluster.create(vm.name());
    assertThatThrownBy(() -> cluster.submit(asNew("copy", cluster.backUp(WEB), "tpm", "true")))
        .hasMessageContaining("cannot create the TPM");
  }
}
