package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.vm.InlineVms;
import ha.vm.VmAllocator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A Xen host. The JSON has the field names of libxl's types. */
final class VmHotplugTest implements StorageHost {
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

  private final Map<String, String> disks =
      new TreeMap<>(Map.of("xvda", "/dev/drbd100", "xvdq", "/dev/manual"));
  private final Map<String, String> nics = new TreeMap<>(Map.of(MAC, "br0"));
  private final List<String> changes = new ArrayList<>();
  private boolean runs = true;
  private boolean cooperates = true;

  /** Replaces the disk, and moves the network to another bridge. */
  private VmHotplug hotplug() throws Exception {
    VmSpec next =
        new VmSpec(List.of("data"), SPEC.networks(), false, SPEC.values())
            .with("networks.lan.bridge", "br1");
    return new VmHotplug(
        new StorageTools(this),
        VmAllocator.update(
            OLD, next, Map.of("data", new VmAllocator.DiskSource(1, "/dev/drbd101")), List.of()));
  }

  @Test
  void makesEachChangeOnce() throws Exception {
    assertThat(hotplug().apply()).isEmpty();
    assertThat(hotplug().apply()).isEmpty();
    hotplug().requireReleased("root");
    assertThat(changes)
        .containsExactly(
            "xl block-detach shop xvda",
            "xl network-detach shop " + MAC,
            "xl network-attach shop bridge=br1 mac=" + MAC,
            "xl block-attach shop format=raw,vdev=xvde,access=rw,target=/dev/drbd101");
  }

  @Test
  void aDiskThatTheGuestKeepsStaysPending() throws Exception {
    cooperates = false;
    assertThat(hotplug().apply())
        .singleElement()
        .asString()
        .contains("disk 'root' is pending", "safe_remove failed");
    assertThat(disks).containsKey("xvde");
    assertThatThrownBy(() -> hotplug().requireReleased("root"))
        .hasMessageContaining("still has the disk");
  }

  @Test
  void anotherDiskAtTheSameAddressIsNotDetached() throws Exception {
    disks.put("xvda", "/srv/overlay");
    assertThat(hotplug().apply()).singleElement().asString().contains("uses /srv/overlay");
    assertThat(disks).containsKey("xvda");
  }

  @Test
  void insertsAndEjectsACd() throws Exception {
    assertThat(withCd(Optional.of("debian.iso")).apply())
        .singleElement()
        .asString()
        .contains("has no CD drive");
    disks.put("hdc", "");

    for (Optional<String> iso : List.of(Optional.of("debian.iso"), Optional.<String>empty())) {
      assertThat(withCd(iso).apply()).isEmpty();
      assertThat(withCd(iso).apply()).isEmpty();
    }
    assertThat(changes)
        .containsExactly(
            "xl cd-insert shop hdc /var/lib/ha-images/debian.iso", "xl cd-eject shop hdc");
  }

  private VmHotplug withCd(Optional<String> iso) {
    VmPlatform hvm = new VmPlatform("hvm", "", List.of(), Optional.of(true));
    VmSpec spec = iso.map(name -> SPEC.with(VmSpec.ISO, name)).orElse(SPEC);
    return new VmHotplug(
        new StorageTools(this),
        new VmRecord(
            OLD.name(),
            OLD.uuid(),
            hvm,
            OLD.volume(),
            OLD.volumeId(),
            OLD.devices(),
            spec,
            Optional.empty(),
            true));
  }

  @Test
  void doesNothingOnAnotherNode() throws Exception {
    runs = false;
    assertThat(hotplug().apply()).isEmpty();
    assertThat(changes).isEmpty();
  }

  @Override
  public CommandOutcome run(Command command, Duration timeout) {
    List<String> words = command.arguments();
    if (words.contains("-v")) {
      String dom0 = "Name ID Mem VCPUs State Time(s)\nDomain-0 0 2048 2 r----- 9.0\n";
      return exit(0, dom0 + (runs ? "shop 7 2048 2 -b---- 1.0 " + OLD.uuid() + " - -\n" : ""));
    } else if (words.contains("--long")) {
      Map<String, Object> config =
          Map.of(
              "disks", devices(disks, "vdev", "pdev_path"), "nics", devices(nics, "mac", "bridge"));
      return exit(0, Json.pretty(List.of(Map.of("domid", 7, "config", config))));
    } else if (words.contains("block-detach") && !cooperates) {
      return exit(1, "libxl_device_disk_safe_remove failed.\n");
    }
    String line = String.join(" ", words);
    changes.add(line);
    switch (words.get(1)) {
      case "block-attach" -> disks.put(value(line, "vdev"), value(line, "target"));
      case "network-attach" -> nics.put(value(line, "mac"), value(line, "bridge"));
      case "cd-insert" -> disks.put(words.get(3), words.getLast());
      case "cd-eject" -> disks.put(words.getLast(), "");
      case "block-detach" -> disks.remove(words.getLast());
      case "network-detach" -> nics.remove(words.getLast());
      default -> throw new AssertionError(line);
    }
    return exit(0, "");
  }

  private static String value(String line, String key) {
    return line.replaceFirst(".*" + key + "=([^, ]+).*", "$1");
  }

  private static List<Map<String, String>> devices(
      Map<String, String> all, String address, String source) {
    return all.entrySet().stream()
        .map(e -> Map.of(address, e.getKey(), source, e.getValue()))
        .toList();
  }

  private static CommandOutcome exit(int code, String output) {
    return new CommandOutcome.Exited(code, output, Duration.ZERO);
  }

  @Override
  public Optional<String> read(String path) {
    return Optional.empty();
  }

  @Override
  public List<String> list(String directory) {
    return List.of();
  }

  @Override
  public boolean hasProgram(String program) {
    return true;
  }

  @Override
  public String fenceHandler() {
    return "";
  }

  @Override
  public void write(String path, String text) {
    throw new AssertionError("wrote " + path);
  }

  @Override
  public void delete(String path) {
    throw new AssertionError("deleted " + path);
  }
}
