package ha.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.model.ResourceId;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VmAllocatorTest {
  private static String vm(String disks, String networks) {
    return "disks: {%s}\nnetworks: {%s}"
        .formatted(
            disks.replaceAll("\\w+", "$0: {size: 1G},"),
            networks.replaceAll("\\w+", "$0: {bridge: br0},"));
  }

  @Test
  void devicesKeepTheirAddressesThroughRemovalAndReordering() throws Exception {
    VmRecord first = SampleVms.create(vm("root data", "lan wan"));
    assertThat(SampleVms.update(first, vm("root data", "lan wan"))).isEqualTo(first);
    VmRecord second = SampleVms.update(first, vm("logs root", "dmz wan"));
    assertThat(second.disk("data").orElseThrow().detached()).isTrue();
    List<VmDevice> all = SampleVms.update(second, vm("data logs root", "wan dmz lan")).devices();
    assertThat(all).hasSize(6).containsAll(first.devices());
    assertThat(all).extracting(VmDevice::port).doesNotHaveDuplicates();
    assertThat(all).extracting(VmDevice::address).doesNotHaveDuplicates();
  }

  @Test
  void reusesThePortsOfOldNetworksButNotThoseOfDisks() throws Exception {
    VmRecord vm = SampleVms.create(vm("a b c d e f g h i j k", "lan"));
    for (int i = 0; i < 4; i++) {
      vm = SampleVms.update(vm, vm("a", "net" + i));
    }
    VmRecord full = vm;
    assertThat(full.disks()).hasSize(11);
    assertThatThrownBy(() -> SampleVms.update(full, vm("a x z", "net3")))
        .hasMessageContaining("no free port");
  }

  @Test
  void macAddressesAreUniqueInTheCluster() throws Exception {
    VmRecord web = SampleVms.create(vm("root", "lan"));
    String mac = web.devices().getLast().address();
    VmRecord other =
        new VmRecord(
            new ResourceId("db"),
            "other",
            web.platform(),
            web.volume(),
            "other",
            web.devices(),
            web.spec(),
            Optional.empty(),
            true);
    assertThat(SampleVms.create(vm("root", "lan"), other).devices().getLast().address())
        .isNotEqualTo(mac);
    String copied = vm("root", "lan wan").replace("br0", "br0, mac: '" + mac + "'");
    assertThatThrownBy(() -> SampleVms.create(copied, other))
        .hasMessageContaining("'db' already uses");
    assertThatThrownBy(() -> SampleVms.create(copied)).hasMessageContaining("'web' already uses");
  }
}
