package ha.storage.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.host.drbd.DrbdDump;
import ha.model.system.OptionalFiles;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ManualVolumesTest {
  private static final String FILE = "/etc/drbd.d/r0.res";
  private static final String HOSTS =
      """
        on alice {
          device /dev/drbd0;
          disk /dev/vg0/r0;
          meta-disk internal;
          address 127.0.0.1:7788;
        }
        on bob { device /dev/drbd0; disk /dev/vg0/r0; meta-disk internal; address 127.0.0.2:7788; }
      """;

  private final Path root;
  private final RecordingHost host;
  private final ManualVolumes volumes;

  ManualVolumesTest(@TempDir Path root) throws IOException {
    this.root = root;
    host = new RecordingHost(root, call -> call.startsWith("drbdadm dump") ? dump(root) : "");
    volumes = new ManualVolumes(host, root);
    host.write("/proc/drbd", "version: 8.4.11 (api:1/proto:86-101)\n");
  }

  /** Like drbdadm, it omits the comments. */
  private static String dump(Path root) {
    return OptionalFiles.anyText(root.resolve(FILE.substring(1))).orElse("").replaceAll("#.*", "");
  }

  static Stream<String> files() {
    return Stream.of(
            "",
            "  # fencing resource-and-stonith; }\n  net { shared-secret \"caf\u00e9 } # x\"; }\n",
            "  disk { on-io-error detach; fencing dont-care; } handlers { split-brain"
                + " \"/bin/true\"; }\n",
            """
              disk {
             fencing resource-only;
             }
              handlers {
             fence-peer "/usr/lib/drbd/crm-fence-peer.sh";
             }
            """
                .replace("\n", "\r\n"))
        .map(settings -> "resource \"r0\" {\n" + settings + HOSTS + "}\n");
  }

  @ParameterizedTest
  @MethodSource("files")
  void aRunningVolumeGetsThePolicyOnce(String file) throws Exception {
    host.write(FILE, file);
    Files.setPosixFilePermissions(
        root.resolve(FILE.substring(1)), PosixFilePermissions.fromString("rw-r-----"));
    assertThat(volumes.lacksFencing("r0")).isTrue();

    volumes.ensureFencing("r0", true, true);

    assertThat(volumes.lacksFencing("r0")).isFalse();
    assertThat(host.calls)
        .containsOnlyOnce("drbdadm disk-options --fencing=resource-and-stonith r0");
    assertThat(host.read(FILE).orElseThrow()).contains(HOSTS);
    assertThat(host.read(FILE).orElseThrow().contains("caf\u00e9 } # x"))
        .isEqualTo(file.contains("caf"));
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(root.resolve(FILE.substring(1)))))
        .isEqualTo("rw-r-----");
    host.calls.clear();
    volumes.ensureFencing("r0", true, true);
    assertThat(host.calls).isEmpty();
  }

  @Test
  void maintenanceModeChangesNothing() throws Exception {
    String file = files().findFirst().orElseThrow();
    host.write(FILE, file);
    assertThatThrownBy(() -> volumes.ensureFencing("r0", true, false))
        .hasMessageContaining("maintenance");
    assertThat(host.read(FILE)).contains(file);
  }

  @Test
  void anotherResourceInTheFileStaysAsItIs() throws IOException {
    String other = "resource r1 {\n  disk { fencing dont-care; }\n}\n";
    assertThat(
            new FencingLines("r0", true, "/h").addTo(other + "resource r0 { net { protocol C; } }"))
        .startsWith(other)
        .containsPattern("net \\{\\s+fencing resource-and-stonith;.*\\s+protocol C; }");
  }

  @NeedsPackages
  @ParameterizedTest
  @MethodSource("files")
  void theRealToolAcceptsTheEdit(String file) throws Exception {
    Needs.file("/lib/drbd/drbdadm-84", "drbd-utils");
    String name = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    host.write(
        FILE,
        new FencingLines("r0", false, RecordingHost.HANDLER).addTo(file.replace("alice", name)));
    Process tool =
        new ProcessBuilder("/lib/drbd/drbdadm-84", "-c", root + FILE, "dump", "r0", "--verbose")
            .redirectErrorStream(true)
            .start();
    DrbdDump dump =
        new DrbdDump(new String(tool.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1));

    assertThat(tool.waitFor()).as(dump.text()).isZero();
    assertThat(dump.settings().isFenced()).isTrue();
    assertThat(dump.file()).contains(root + FILE);
    assertThat(dump.devices("r0", "bob"))
        .containsExactly(new DrbdDump.LocalDevice("r0", 0, 0, "/dev/vg0/r0"));
  }
}
