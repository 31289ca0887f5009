package ha.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.guest.OpenListeners;
import ha.agents.guest.StartCheck;
import ha.host.domain.PendingChange;
import ha.host.domain.RunningVm;
import ha.host.domain.VmRenderer;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.VmRecord;
import ha.model.xml.XmlTree;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VmSettingsTest {
  private static final String ROOT = "disks: {root: {size: 1G}}\n";
  private static final String CLOUD =
      ROOT + "networks: {lan: {bridge: br0%s}, dmz: {bridge: br1}}\ncloud-init: %s";
  private static final String STATIC = "{address: 10.0.0.5/24}";

  @Test
  void eachDiskHasItsBusAndNoChangeIsPending() throws Exception {
    String disks =
        "disk-bus: sata\n"
            + "disks: {a: {size: 1G}, b: {size: 1G, bus: virtio}, c: {size: 1G, bus: scsi}, d:"
            + " {size: 1G}, e: {size: 1G}, f: {size: 1G}}";
    VmRecord vm = SampleVms.create(disks);
    RunningVm guest = VmRenderer.of(vm.hypervisor()).observe(VmRenderer.render(vm)).orElseThrow();

    assertThat(xml(vm).attributes("devices/disk/target", "dev"))
        .containsExactly("sdb", "vdb", "sdd", "sde", "sdf", "sdg", "sda");
    assertThat(xml(vm).attributes("devices/disk/driver", "iothread")).hasSize(1);
    assertThat(xml(vm).attributes("devices/controller", "type")).containsOnlyOnce("scsi", "sata");
    assertThat(guest.pending(vm)).isEmpty();
    assertThat(guest.pending(SampleVms.update(vm, disks.replace("scsi", "virtio"))))
        .map(PendingChange::text)
        .containsExactly("disks.c.bus: scsi -> virtio");
  }

  @Test
  void aRescueCdBootsBeforeTheDisk() throws Exception {
    XmlTree domain =
        xml(
            SampleVms.create(
                ROOT + "networks: {lan: {bridge: br0, vlan: 20}}\nboot: [cdrom, lan]"));

    assertThat(domain.all("os/boot")).isEmpty();
    assertThat(domain.attributes("devices/disk/boot", "order")).containsExactly("3", "1");
    assertThat(domain.attribute("devices/interface/source", "bridge")).isEqualTo("hb20-br0");
    assertThat(
            VmRenderer.render(
                SampleVms.create(ROOT + "hypervisor: xen\nxen-type: hvm\nboot: cdrom")))
        .contains("boot = \"dc\"");
    assertThatThrownBy(() -> SampleVms.spec(ROOT + "boot: cd"))
        .hasMessageContaining("choose from root, cdrom");
  }

  @Test
  void aNewMacAddressReachesCloudInitOnTheSameNetwork() throws Exception {
    Map<String, String> files =
        seedAfter(CLOUD.formatted(", mac: '52:54:00:12:34:56'", STATIC)).orElseThrow().files();

    assertThat(files.get("network-config")).contains("52:54:00:12:34:56", "10.0.0.5/24");
    assertThat(files.get("meta-data")).contains(".1\"");
    assertThat(files.get("user-data"))
        .contains("\"ssh_deletekeys\":false")
        .doesNotContain("ssh_pwauth");
  }

  @Test
  void onlyAnIntendedChangeGivesANewSeed() throws Exception {
    assertThat(
            seedAfter(CLOUD.formatted("", "{address: 10.0.0.6/24}"))
                .orElseThrow()
                .files()
                .get("network-config"))
        .contains("10.0.0.6/24");
    assertThat(seedAfter(CLOUD.formatted(", vlan: 3", STATIC + "\ncpus: 4"))).isEmpty();
    assertThat(seedAfter(CLOUD.formatted("", "false"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          kvm | <clock offset='utc'/> | false
          kvm | <devices><graphics type='vnc' listen='0.0.0.0'/></devices> | true
          kvm | <devices><graphics type='vnc' listen='127.0.0.1'/></devices> | false
          kvm | <devices><graphics type='spice'><listen type='address' address='fd00::1'/></graphics></devices> | true
          kvm | <devices><serial type='tcp'><source mode='bind' host='' service='23'/></serial></devices> | true
          kvm | <qemu:commandline><qemu:arg value='-vnc'/><qemu:arg value=':1'/></qemu:commandline> | true
          xen | vnclisten = '0.0.0.0' | true
          xen | serial = 'tcp:localhost:4444,server' | false
          """)
  void aListenerForOtherHostsIsFound(String hypervisor, String raw, boolean open) throws Exception {
    VmRecord vm = SampleVms.create(ROOT + "hypervisor: %s\nraw: \"%s\"".formatted(hypervisor, raw));

    assertThat(
            OpenListeners.warning(
                    vm.name(), StartCheck.parse(vm.hypervisor(), VmRenderer.render(vm)))
                .isPresent())
        .isEqualTo(open);
  }

  private static Optional<CloudInitSeed> seedAfter(String change) throws InvalidVmException {
    VmRecord old = SampleVms.create(CLOUD.formatted("", STATIC));
    return new SeedChange(new CloudInitFiles(old).seed(), old, SampleVms.update(old, change))
        .result();
  }

  private static XmlTree xml(VmRecord vm) {
    return XmlTree.parseEditable(VmRenderer.render(vm));
  }
}
