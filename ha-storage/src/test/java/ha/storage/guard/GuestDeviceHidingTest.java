package ha.storage.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.guest.DiskLocator;
import ha.host.schedule.CoreSnapshot;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.ClusterRecord;
import ha.model.yaml.YamlReader;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The guests use r0 and files in /srv/images. The host has its own LVM on r1. */
final class GuestDeviceHidingTest {
  private static final String MAIN = "/etc/lvm/lvm.conf";
  private static final String LOCAL = "/etc/lvm/lvmlocal.conf";
  private static final GuestDevices NONE =
      new GuestDevices(List.of(), new TreeSet<>(), new TreeSet<>());
  private static final String YAML =
      """
      cluster: {name: c}
      nodes: {alice: {links: [127.0.0.1]}, bob: {links: [127.0.0.2]}}
      resources:
        r0: {agent: drbd, with: {resource: r0}, promotable: {}}
        r1: {agent: drbd, with: {resource: r1}, promotable: {}}
        images: {agent: filesystem, with: {device: /dev/own/images, directory: /srv/images}}
      """;

  private final Path root;
  private final RecordingHost host;
  private final GuestDeviceHiding hiding;
  private final GuestDevices devices;

  GuestDeviceHidingTest(@TempDir Path root) throws InterruptedException {
    this.root = root;
    host = new RecordingHost(root, GuestDeviceHidingTest::dump);
    hiding = new GuestDeviceHiding(host, root);
    var state =
        new CoreSnapshot(
            ClusterRecord.EMPTY,
            new YamlReader().lenient().read("test", YAML).definitions(),
            Term.NONE,
            0,
            true,
            true,
            false,
            false,
            false,
            List.of());
    List<String> paths =
        List.of(
            "/dev/drbd/by-res/r0/0",
            "/srv/images/web.raw",
            "/var/my \"vm\".raw",
            "/dev/mapper/own-mail");
    devices =
        GuestDevices.of(
            state,
            new NodeName("alice"),
            paths,
            new ManualVolumes(host, root),
            new DiskLocator(root));
    host.calls.clear();
  }

  private static String dump(String call) {
    return "resource rN {\n on alice {\n  device /dev/drbdN minor N;\n  disk /dev/vg0/rN;\n }\n}\n"
        .replace("N", call.contains("r1") ? "1" : "0");
  }

  @Test
  void onlyTheDevicesOfGuestsAreHidden() throws Exception {
    hiding.update(devices);

    assertThat(host.read(GuestRules.PATH).orElseThrow())
        .contains("KERNEL==\"drbd0\"", "\"r0|r0_hasnap_*\"", "\"mail|mail_hasnap_*\"")
        .contains("backing_file}==\"/srv/images/*\"", "backing_file}==\"/var/my ?vm?.raw\"")
        .doesNotContain("drbd1", "r1");
    assertThat(host.read(LOCAL).orElseThrow())
        .contains("r|^/dev/drbd0$|", "r|^/dev/block/147:0$|", "r|^/dev/ha-guest-disks/|")
        .doesNotContain("drbd1", "loop", "vg0/r1");
  }

  static Stream<String> filters() {
    return Stream.of(
        "# global_filter = [ \"a|.*|\" ]",
        "global_filter = \"r|/dev/zd.*|\"",
        "global_filter = [ \"r|^/dev/drbd|\" ]",
        "global_filter=[\"a|^/dev/sd[ab]|\", # caf\u00e9 ]\r\n \"r|.*|\"]",
        "global_filter = []");
  }

  @ParameterizedTest
  @MethodSource("filters")
  void theOwnersRulesFollowOursInEitherFile(String filter) throws Exception {
    for (String file : List.of(MAIN, LOCAL)) {
      String own = "devices {\n\t" + filter + "\n}\n";
      host.write(MAIN, "");
      host.write(LOCAL, "");
      host.write(file, own);
      hiding.update(devices);
      String first = both();
      hiding.update(devices);

      assertThat(both()).isEqualTo(first).containsOnlyOnce("ha-guest-disks");
      assertThat(host.read(filter.startsWith("#") ? LOCAL : file).orElseThrow()).contains("drbd0$");
      hiding.update(NONE);
      assertThat(both().replaceAll("[\\[\\] ]", "")).isEqualTo(own.replaceAll("[\\[\\] ]", ""));
      assertThat(host.read(GuestRules.PATH)).isEmpty();
    }
  }

  @Test
  void ourFilterDoesNotHideOneThatTheOwnerAddsLater() throws Exception {
    hiding.update(devices);
    host.write(MAIN, "devices { global_filter = [ \"r|/dev/zd.*|\" ] }\n");
    hiding.update(devices);

    assertThat(host.read(LOCAL).orElseThrow()).isEmpty();
    assertThat(host.read(MAIN).orElseThrow()).containsSubsequence("drbd0$", "/dev/zd.*");
  }

  @Test
  void anUnreadableFilterIsReportedAndKept() throws Exception {
    String own = "devices { global_filter = [ 'r|/dev/zd.*|' ] }\n";
    host.write(MAIN, own);
    assertThatThrownBy(() -> hiding.update(devices)).hasMessageContaining("double quotes");
    assertThat(both()).isEqualTo(own);
  }

  @Test
  void anInitramfsWithMdadmIsUpdatedOnceForEachChange() throws Exception {
    host.write("/var/lib/dpkg/status", "Package: mdadm\n");
    hiding.updateInitramfs(devices);
    assertThat(host.calls).isEmpty();

    host.write("/usr/share/initramfs-tools/hooks/mdadm", "#!/bin/sh\n");
    hiding.updateInitramfs(devices);
    hiding.updateInitramfs(devices);
    assertThat(host.calls).containsExactly("update-initramfs -u -k all");
  }

  @NeedsPackages
  @ParameterizedTest
  @MethodSource("filters")
  void theRealToolReadsTheFilter(String filter) throws Exception {
    Needs.file("/sbin/lvm", "lvm2");
    host.write(MAIN, "devices {\n\t" + filter + "\n}\n");
    hiding.update(devices);
    var builder =
        new ProcessBuilder("/sbin/lvm", "lvmconfig", "devices/global_filter")
            .redirectErrorStream(true);
    builder.environment().put("LVM_SYSTEM_DIR", root + "/etc/lvm");
    Process tool = builder.start();
    String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);

    assertThat(tool.waitFor()).as(output).isZero();
    assertThat(output).contains("global_filter=[\"r|^/dev/drbd0$|\"").doesNotContain("duplicate");
  }

  private String both() {
    return host.read(MAIN).orElse("") + host.read(LOCAL).orElse("");
  }
}
