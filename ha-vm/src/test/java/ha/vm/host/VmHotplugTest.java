package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.model.ResourceId;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.storage.host.StorageTools;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedHost.PathUse;
import ha.storage.simulated.ToolCall;
import ha.vm.InlineVms;
import ha.vm.VmAllocator;
import ha.vm.simulated.SimulatedDomain;
import ha.vm.simulated.SimulatedXen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A Xen host. */
final class VmHotplugTest {
  private static final VmSpec SPEC =
      new VmSpec(
          List.of("root"),
          List.of("lan"),
          false,
          new TreeMap<>(
              Map.of("hypervisor", "xen", "volume", "web", "networks.lan.bridge", "br0")));
  private static final VmRecord OLD =
      InlineVms.record(
          new ResourceId("shop"),
          SPEC,
          new VmPlatform("", "", List.of()),
          new ManagedVolume(
              new ResourceId("web"),
              "id100",
              12 << 20,
              16 << 20,
              100,
              7900,
              List.of(),
              Optional.empty(),
              true,
              VerifyState.NONE,
              Optional.empty()));
  private static final String MAC = OLD.devices().getLast().address();

  private final SimulatedHost host = new SimulatedHost();
  private final SimulatedDomain shop = new SimulatedDomain(7, "shop");
  private final SimulatedXen xen = SimulatedXen.installOn(host, shop);

  VmHotplugTest() {
    shop.uuid = OLD.uuid();
    shop.disks.putAll(Map.of("xvda", "/dev/drbd100", "xvdq", "/dev/manual"));
    shop.interfaces.put(MAC, "br0");
  }

  private List<String> changes() {
    return host.commands().stream()
        .filter(call -> !call.has("list") && !call.has("info block"))
        .map(ToolCall::line)
        .toList();
  }

  /** Replaces the disk, and moves the network to another bridge. */
  private VmHotplug hotplug() throws Exception {
    VmSpec next =
        new VmSpec(List.of("data"), SPEC.networks(), false, SPEC.values())
            .with("networks.lan.bridge", "br1");
    return new VmHotplug(
        new StorageTools(host),
        VmAllocator.update(
            OLD, next, Map.of("data", new VmAllocator.DiskSource(1, "/dev/drbd101")), List.of()));
  }

  @Test
  void makesEachChangeOnce() throws Exception {
    assertThat(hotplug().apply()).isEmpty();
    assertThat(hotplug().apply()).isEmpty();
    hotplug().requireReleased("root");
    assertThat(changes())
        .containsExactly(
            "xl block-detach shop xvda",
            "xl network-detach shop " + MAC,
            "xl network-attach shop bridge=br1 mac=" + MAC,
            "xl block-attach shop format=raw,vdev=xvde,access=rw,target=/dev/drbd101");
  }

  @Test
  void aDiskThatTheGuestKeepsStaysPending() throws Exception {
    host.answer("block-detach", 1, "libxl_device_disk_safe_remove failed.\n");
    assertThat(hotplug().apply())
        .singleElement()
        .asString()
        .contains("disk 'root' is pending", "safe_remove failed");
    assertThat(shop.disks).containsKey("xvde");
    assertThatThrownBy(() -> hotplug().requireReleased("root"))
        .hasMessageContaining("still has the disk");
  }

  @Test
  void anotherDiskAtTheSameAddressIsNotDetached() throws Exception {
    shop.disks.put("xvda", "/srv/overlay");
    assertThat(hotplug().apply()).singleElement().asString().contains("uses /srv/overlay");
    assertThat(shop.disks).containsKey("xvda");
  }

  @Test
  void insertsAndEjectsACd() throws Exception {
    assertThat(withCd(Optional.of("debian.iso")).apply())
        .singleElement()
        .asString()
        .contains("has no CD drive");
    shop.disks.put("hdc", "");
    shop.firstCd = Optional.of("/ejected.iso");

    for (Optional<String> iso : List.of(Optional.of("debian.iso"), Optional.<String>empty())) {
      assertThat(withCd(iso).apply()).isEmpty();
      assertThat(withCd(iso).apply()).isEmpty();
    }
    assertThat(changes())
        .containsExactly(
            "xl cd-insert shop hdc /var/lib/ha-images/debian.iso", "xl cd-eject shop hdc");
  }

  @Test
  void aDriveThatHasStartedEmptyWaitsForARestart() throws Exception {
    shop.disks.put("hdc", "");
    assertThat(withCd(Optional.of("debian.iso")).apply())
        .singleElement()
        .asString()
        .contains("can crash", "hactl restart shop");
    assertThat(changes()).isEmpty();
  }

  @Test
  void anIdeDiskWaitsForARestart() throws Exception {
    VmSpec two = new VmSpec(List.of("root", "data"), SPEC.networks(), false, SPEC.values());
    Map<String, VmAllocator.DiskSource> data =
        Map.of("data", new VmAllocator.DiskSource(1, "/dev/drbd101"));
    VmRecord added = VmAllocator.update(hvm(SPEC), two, data, List.of());
    assertThat(new VmHotplug(new StorageTools(host), added).apply())
        .singleElement()
        .asString()
        .contains("'data' is pending", "hactl restart shop");

    shop.disks.put("xvdb", "/dev/drbd101");
    VmRecord removed = VmAllocator.update(added, SPEC, Map.of(), List.of());
    assertThat(new VmHotplug(new StorageTools(host), removed).apply()).hasSize(1);
    assertThat(changes()).isEmpty();
  }

  private VmHotplug withCd(Optional<String> iso) {
    return new VmHotplug(
        new StorageTools(host), hvm(iso.map(name -> SPEC.with(VmSpec.ISO, name)).orElse(SPEC)));
  }

  private static VmRecord hvm(VmSpec spec) {
    VmPlatform hvm = new VmPlatform("hvm", "", List.of()).withCdDrive().withEmulatedDevices();
    return new VmRecord(
        OLD.name(),
        OLD.uuid(),
        hvm,
        OLD.volume(),
        OLD.volumeId(),
        OLD.devices(),
        spec,
        Optional.empty(),
        true);
  }

  @Test
  void doesNothingOnAnotherNode() throws Exception {
    xen.domains.clear();
    assertThat(hotplug().apply()).isEmpty();
    assertThat(changes()).isEmpty();
  }

  @AfterEach
  void noFileWasChanged() {
    assertThat(host.paths(PathUse.WRITE, PathUse.DELETE)).isEmpty();
  }
}
