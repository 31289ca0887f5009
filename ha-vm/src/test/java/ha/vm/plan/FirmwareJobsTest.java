package ha.vm.plan;

import static ha.vm.VmCluster.WEB;
import static ha.vm.plan.FirmwareSamples.BACKUP;
import static ha.vm.plan.FirmwareSamples.SECURE;
import static ha.vm.plan.FirmwareSamples.attached;
import static ha.vm.plan.FirmwareSamples.creations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.CreateVm;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.host.domain.VmRenderer;
import ha.jobs.TestLeader;
import ha.model.job.JobPlan;
import ha.model.job.JobState;
import ha.model.vm.DiskImage;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.UefiFirmware;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.read.VmExpansion;
import ha.model.yaml.syntax.YamlEdit;
import ha.storage.host.DrbdConfigFile;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import ha.vm.VmCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jobs for VMs with UEFI or a TPM, and their effects on the cluster state. */
final class FirmwareJobsTest {
  private static final String DRBDADM = "/lib/drbd/drbdadm-84";
  private static final UefiFirmware FEDORA =
      new UefiFirmware(
          "/usr/share/edk2/ovmf/OVMF_CODE_4M.secboot.qcow2", DiskImage.ImageFormat.QCOW2);

  private VmCluster cluster = new VmCluster(TestLeader.YAML + BACKUP + SECURE);

  @Test
  void theStateIsWrittenOnceAndBeforeThePointOfNoReturn() throws Refusal {
    VmRecord vm = cluster.create(WEB);
    assertThat(attached(vm)).containsExactly("root 0", "secure-boot.vars 1", "tpm.state 2");
    assertThat(cluster.volume(WEB).seed()).isPresent();
    JobPlan plan = cluster.leader.job().plan();
    assertThat(creations(plan.steps())).containsExactly("web-disk_disk1", "web-disk_disk2");
    assertThat(creations(plan.steps().subList(0, plan.pointOfNoReturn()))).hasSize(2);
    assertThat(cluster.submit(new ApplyVm(WEB, Optional.empty(), false)).job()).isEmpty();
  }

  @Test
  void drbdLimitsOnlyTheVariablesToTheirSize() throws Refusal {
    cluster.create(WEB);
    assertThat(new DrbdConfigFile(cluster.volume(WEB), false).withFencing("handler"))
        .containsPattern("volume 1 \\{[^}]*disk \\{ size 528k; }")
        .doesNotContainPattern("volume [02] \\{[^}]*size");
    assertThatThrownBy(() -> set("disks.tiny.size", "1M")).hasMessageContaining("must be between");
  }

  /** The variables are filled as a resource of their own, before they join the VM's resource. */
  @Test
  @NeedsPackages
  void drbdadmAcceptsTheFileOfEachVolume(@TempDir Path directory) throws Exception {
    Needs.file(DRBDADM, "drbd-utils");
    cluster.create(WEB);
    assertThat(cluster.leader.job().plan().volumes()).hasSize(3);
    for (ManagedVolume volume : cluster.leader.job().plan().volumes()) {
      String text = new DrbdConfigFile(volume, false).withFencing("handler");
      Path file = Files.writeString(directory.resolve("drbd.conf"), text);
      ProcessBuilder parse = new ProcessBuilder(DRBDADM, "-c", file.toString(), "sh-nop");
      parse.environment().put("__DRBD_NODE__", "alice");
      Process process = parse.redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor()).as(output).isZero();
    }
  }

  @Test
  void aChangedSettingKeepsTheFormerState() throws Refusal {
    cluster.create(WEB);
    assertThat(set("secure-boot", "false").warnings())
        .anyMatch(text -> text.contains("EFI system partition"));
    set("tpm", "false");
    set("disks.data.size", "1G");
    assertThat(attached(cluster.vm(WEB))).containsExactly("root 0", "uefi.vars 3", "data 4");
    for (String key : List.of("secure-boot", "tpm")) {
      assertThat(creations(set(key, "true").job().orElseThrow().plan().steps())).isEmpty();
    }
    assertThat(attached(cluster.vm(WEB)))
        .containsExactly("root 0", "secure-boot.vars 1", "tpm.state 2", "data 4");
  }

  @Test
  void missingPackagesAreNamed() throws Refusal {
    ApplyVm apply = new ApplyVm(WEB, Optional.empty(), false);
    cluster.firmwarePackages = List.of(FirmwarePackage.SWTPM);
    assertThatThrownBy(() -> cluster.submit(apply))
        .hasMessageContaining("alice lacks ovmf and swtpm-tools");
    cluster.firmwarePackages =
        List.of(FirmwarePackage.OVMF, FirmwarePackage.SWTPM, FirmwarePackage.SWTPM_TOOLS);
    assertThat(cluster.submit(apply).warnings())
        .anyMatch(text -> text.contains("python3-virt-firmware"));
  }

  @Test
  void aVmKeepsTheFirmwareThatItsNodesHadOffered() throws Refusal {
    offer(FEDORA);
    assertThat(VmRenderer.render(cluster.create(WEB)))
        .contains("format='qcow2'>" + FEDORA.path(), "<nvram type='block' format='raw'>");
    set("cpus", "3");
    assertThat(cluster.vm(WEB).platform().firmware()).isEqualTo(FEDORA);

    cluster.firmwarePackages = List.of(FirmwarePackage.values());
    assertThatThrownBy(() -> set("secure-boot", "false"))
        .hasMessageContaining("needs the UEFI firmware " + FEDORA.path());
  }

  @Test
  void aBiosGuestGetsTheFirmwareWithItsFirstVariables() throws Refusal {
    cluster = new VmCluster(TestLeader.YAML + "vms: {web: {disks: {root: {size: 4G}}}}\n");
    offer(FEDORA);
    assertThat(cluster.create(WEB).platform().uefi()).isEmpty();
    set("firmware", "uefi");
    assertThat(cluster.vm(WEB).platform().uefi()).contains(FEDORA);
  }

  @Test
  void debiansFirmwareIsStoredAsInEarlierVersions() throws Refusal {
    offer(FEDORA);
    cluster.firmwarePackages = List.of(FirmwarePackage.values());
    assertThat(cluster.create(WEB).platform().uefi()).isEmpty();
  }

  private void offer(UefiFirmware firmware) {
    cluster.firmwarePackages = List.of(FirmwarePackage.SWTPM, FirmwarePackage.SWTPM_TOOLS);
    cluster.otherFirmware = Optional.of(firmware);
  }

  @Test
  void theCommandGivesWindowsWhatItNeeds() throws Refusal {
    cluster =
        new VmCluster(
            TestLeader.YAML + "vms:\n  web:\n    disks: {root: {size: 4G}}\n    os: windows\n");
    assertThat(attached(cluster.create(WEB))).containsExactly("root 0");
    assertThat(
            VmExpansion.expanded(YamlEdit.of(cluster.leader.yaml()).orElseThrow().root())
                .get("resources")
                .flatMap(all -> all.get("web"))
                .flatMap(vm -> vm.get("operations"))
                .flatMap(all -> all.get("stop"))
                .flatMap(stop -> stop.text("timeout")))
        .contains("20min");

    cluster = new VmCluster(TestLeader.YAML);
    cluster.isoBytes = Optional.of(1L);
    cluster.submit(
        new CreateVm(
            WEB,
            1L << 30,
            1,
            Optional.empty(),
            Optional.of("/w.iso"),
            Optional.empty(),
            Optional.of(1L << 30),
            StorageTarget.DEFAULT,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            false,
            new TreeMap<>(Map.of("os", "windows"))));
    cluster.finish();
    assertThat(attached(cluster.vm(WEB)))
        .containsExactly("root 0", "secure-boot.vars 1", "tpm.state 2");
  }

  private JobAnswer set(String key, String value) throws Refusal {
    JobAnswer answer = cluster.submit(ChangeVm.of(WEB, Map.of(key, value), List.of()));
    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
    return answer;
  }
}
