package ha.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.host.domain.CpuModels;
import ha.host.domain.PendingChange;
import ha.host.domain.RunningVm;
import ha.host.domain.TypedVms;
import ha.host.domain.VmRenderer;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.syntax.YamlEmitter;
import ha.testing.GoldenFiles;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class VmRendererTest {
  private static final String DISK = "disks: {root: {size: 1G}}\n";

  @ParameterizedTest
  @ValueSource(strings = {"kvm", "kvm-raw", "kvm-windows", "xen", "xen-iso"})
  void matchesTheGoldenFile(String name) throws Exception {
    VmRecord vm = SampleVms.create(SampleVms.file("golden/" + name + ".yaml"));
    Path golden = SampleVms.RESOURCES.resolve("golden/" + name + ".txt");
    GoldenFiles.check(golden, VmRenderer.render(vm));
    assertThat(Json.read(Json.text(vm), VmRecord.class)).isEqualTo(vm);
    assertThat(SampleVms.spec(YamlEmitter.document(vm.spec().toYaml()))).isEqualTo(vm.spec());
  }

  @ParameterizedTest
  @CsvSource({
    "kvm, <clock>, not valid XML: line 1",
    "kvm, vnc = 1, outside of an element",
    "kvm, <uuid>1</uuid>, writes <uuid> itself",
    "xen, vnc = 1; disk = [], writes 'disk' itself"
  })
  void refusesABadRawFragment(String hypervisor, String raw, String message) {
    assertThatThrownBy(() -> SampleVms.create(DISK + "hypervisor: " + hypervisor + "\nraw: " + raw))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "os: windows",
        "firmware: uefi",
        "tpm: true",
        "disk-bus: sata",
        "network-model: e1000e"
      })
  void xenRefusesTheSettingsForKvm(String setting) {
    assertThatThrownBy(() -> SampleVms.create(DISK + "hypervisor: xen\n" + setting))
        .hasMessageContaining("'" + setting.replaceFirst(":.*", "") + "' is supported only on KVM");
  }

  @Test
  void refusesWhatTheHardwareCannotDo() {
    assertThatThrownBy(() -> SampleVms.create(DISK + "firmware: uefi\nraw: <os/>"))
        .hasMessageContaining("writes <os> itself");
    assertThatThrownBy(() -> SampleVms.create(DISK + "secure-boot: true"))
        .hasMessageContaining("Secure Boot needs UEFI");
    assertThatThrownBy(() -> SampleVms.create("hypervisor: xen\ndisks: {a: {size: 1G, bus: scsi}}"))
        .hasMessageContaining("only on KVM");
  }

  @Test
  void aChangeOfTheBusIsPendingButMovesNoDisk() throws Exception {
    String yaml = SampleVms.file("golden/kvm-windows.yaml");
    VmRecord vm = SampleVms.create(yaml);
    RunningVm guest = VmRenderer.of(vm.hypervisor()).observe(VmRenderer.render(vm)).orElseThrow();
    assertThat(guest.pending(vm)).isEmpty();
    VmRecord virtio = SampleVms.update(vm, yaml + "disk-bus: virtio");
    assertThat(guest.pending(virtio)).extracting(PendingChange::key).containsExactly("disk-bus");
    assertThat(VmRenderer.render(virtio)).contains("dev='vdb' bus='virtio'");
  }

  @Test
  void aXenGuestStaysHvmWithoutItsIso() throws Exception {
    VmRecord installed = SampleVms.create(SampleVms.file("golden/xen-iso.yaml"));
    assertThat(VmRenderer.render(SampleVms.update(installed, DISK + "hypervisor: xen")))
        .contains("type = \"hvm\"");
  }

  @Test
  void onlyANewXenGuestHasAnEmptyDrive() throws Exception {
    VmRecord vm = SampleVms.create(DISK + "hypervisor: xen\nxen-type: hvm");
    VmRecord older = Json.read(Json.text(vm).replace(",\"cdDrive\":true", ""), VmRecord.class);

    assertThat(VmRenderer.render(vm)).contains("\"vdev=hdc,access=ro,devtype=cdrom,target=\"");
    assertThat(VmRenderer.render(older)).doesNotContain("cdrom");
  }

  @Test
  void theCdInTheDriveCountsAndNotTheOneAtTheStart() throws Exception {
    VmRecord empty = SampleVms.create(DISK);
    VmRecord loaded = SampleVms.update(empty, DISK + "iso: debian.iso");
    VmRenderer kvm = VmRenderer.of(empty.hypervisor());
    RunningVm started = kvm.observe(VmRenderer.render(empty)).orElseThrow();
    RunningVm inserted =
        new RunningVm(
            started.settings(), kvm.observe(VmRenderer.render(loaded)).orElseThrow().devices());

    assertThat(started.pending(loaded))
        .extracting(PendingChange::text)
        .containsExactly("iso: none -> /var/lib/ha-images/debian.iso");
    assertThat(inserted.pending(loaded)).isEmpty();
  }

  @Test
  void listsThePendingChanges() throws Exception {
    VmRecord vm = SampleVms.create(DISK + "networks: {lan: {bridge: br0}}");
    RunningVm guest =
        VmRenderer.of(vm.hypervisor())
            .observe(VmRenderer.render(vm))
            .flatMap(seen -> RunningVm.parse(seen.text()))
            .orElseThrow();
    assertThat(guest.pending(vm)).isEmpty();
    assertThat(guest.pending(SampleVms.update(vm, DISK + "memory: 2048M\ncpus: 4\ndiscard: true")))
        .extracting(PendingChange::text)
        .containsExactly("cpus: 2 -> 4", "discard: false -> true", "networks.lan: br0 -> none");
  }

  @Test
  void onlyACompleteRecordWithItsVolumeGivesADefinition() throws Exception {
    Definitions config = SampleVms.definitions(DISK);
    VmRecord vm = SampleVms.create(DISK);
    List<VmRecord> complete = List.of(vm.withComplete(true));
    List<ManagedVolume> volumes = List.of(SampleVms.VOLUME);
    assertThat(new TypedVms(List.of(vm), volumes).resolve(config)).isEqualTo(config);
    assertThat(new TypedVms(complete, List.of()).resolve(config)).isEqualTo(config);
    assertThat(
            AttributeSet.withoutRule(
                new TypedVms(complete, volumes)
                    .resolve(config)
                    .primitives()
                    .getLast()
                    .parameters()))
        .containsEntry("definition", VmRenderer.render(vm))
        .containsEntry("migration-hosts", "alice=127.0.0.1 bob=127.0.0.2");
  }

  @Test
  void usesOnlyTheMitigationsThatAHostHas() {

    assertThat(CpuModels.mitigations(List.of("md-clear", "vmx"))).containsExactly("md-clear");
  }

  @Test
  void aDiskUsesTheIoThreadOnlyIfTheGuestIsKnownToHaveIt() throws Exception {
    VmRecord vm = SampleVms.create(DISK);
    assertThat(VmRenderer.render(vm)).contains("<iothreads>1</iothreads>", "iothread='1'");
    assertThat(VmRenderer.of(vm.hypervisor()).device(vm, vm.stored().getFirst()))
        .contains("<disk")
        .doesNotContain("iothread");
    assertThat(VmRenderer.render(SampleVms.create(DISK + "raw: <iothreads>0</iothreads>")))
        .doesNotContain("iothread='1'");
  }
}
