package ha.pacemaker.importing;

import static ha.pacemaker.importing.HeartbeatKeepalivedTest.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values that keepalived's statements have after the import. */
class KeepalivedImportTest {
  private static Imported imported(String text) {
    return ImportSample.KEEPALIVED.imported(text.replace("|", "\n"));
  }

  private static String instance(String lines) {
    return "vrrp_instance web {|interface eth0|" + lines + "|virtual_ipaddress { 192.0.2.10/24 }|}";
  }

  @Test
  void twoNetworksAreTwoLinksAndOnlyOneGroupIsSticky() {
    assertThat(written(imported(ImportSample.KEEPALIVED.text)))
        .contains("alice: {links: [192.0.2.1, 198.51.100.1]}")
        .contains("node-192.0.2.2: {links: [192.0.2.2, 198.51.100.2]}")
        .contains("{address: 192.0.2.11, interface: eth3, prefix: 32}")
        .contains("{address: 2001:db8::10, interface: eth1, prefix: 64}")
        .containsOnlyOnce("stickiness")
        .doesNotContain("default-stickiness", "node-198");
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.1|192.0.2.2", "192.0.2.2/24", "192.0.2.2|192.0.2.2"})
  void theOwnAddressAndPrefixesOfPeersAddNoNode(String peers) {
    Imported imported =
        imported(instance("unicast_src_ip 192.0.2.1|unicast_peer {|" + peers + "}"));

    assertThat(imported.definitions().nodes().values())
        .extracting(node -> node.links().toString())
        .containsExactlyInAnyOrder("[192.0.2.1]", "[192.0.2.2]");
  }

  @ParameterizedTest
  @CsvSource({
    "@a unicast_src_ip 192.0.2.1|@b unicast_src_ip 192.0.2.2",
    "unicast_peer {|@^a 192.0.2.1|@^b 192.0.2.2|}"
  })
  void conditionsNameTheNodesAndPrioritiesRankThem(String addresses) {
    assertThat(written(imported(instance("@a priority 90|@b priority 110|" + addresses))))
        .contains("a: {links: [192.0.2.1]}", "b: {links: [192.0.2.2]}", "prefers: {b: 100}");
  }

  @Test
  void parametersAndLoopsAreExpanded() {
    String text =
        """
        $NET=10.${ZONE}.${N}
        $ZONE=7
        $INSTANCE= \\
        vrrp_instance v${N} { \\
          interface $NIC \\
          virtual_ipaddress { \\
            ~SEQ(H, 2) ${NET}.${H} \\
          } \\
        }
        ~LST({N, NIC}, {1, eth1}, {2, eth2}) $INSTANCE
        """;

    assertThat(written(imported(text)))
        .contains("v1:", "{address: 10.7.1.1, interface: eth1, prefix: 32}")
        .contains("v2:", "{address: 10.7.2.2, interface: eth2, prefix: 32}");
  }

  @Test
  void includesAreReadRelativeToTheirFile(@TempDir Path directory) throws IOException {
    Path parts = Files.createDirectory(directory.resolve("conf.d"));
    Files.writeString(parts.resolve("web.conf"), instance("include more").replace("|", "\n"));
    Files.writeString(parts.resolve("more"), "\nnotify /bin/true\n");
    Files.writeString(parts.resolve(".old.conf"), "}");
    String file = directory.resolve("keepalived.conf").toString();

    Imported imported =
        KeepalivedImport.of(file, "include conf.d/*.conf\ninclude gone/*", IncludedFiles::onDisk);

    assertThat(written(imported)).contains("address: 192.0.2.10");
    assertThat(imported.notes().toString())
        .contains("more:2:1: vrrp_instance web: notify /bin/true")
        .contains("keepalived.conf:2:1: include gone/*: no file matches");

    Files.writeString(parts.resolve("more"), "include more");
    assertThatThrownBy(
            () -> KeepalivedImport.of(file, "include conf.d/more", IncludedFiles::onDisk))
        .hasMessageContaining("more:1:1: an include or a parameter refers to itself");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "|include conf.d/*.conf; 2:1: include conf.d/*.conf: no file matches",
        "vrrp_instance a {|virtual_ipaddress {|${IP}/24|}|}; 3:1: vrrp_instance a: virtual_ip",
        "$A=${A}|$A; 2:1: an include or a parameter refers to itself",
        "~SEQ(A,9999) ~SEQ(B,9999) x; 1:1: the configuration is too large",
        "~SEQ(A,1,0,2) x; 1:1: expected ~SEQ",
        "|notify \"x; 2:1: the quote is not closed"
      })
  void refusalsNameTheLineAndTheCause(String text, String message) {
    assertThatThrownBy(() -> imported(text)).hasMessageStartingWith("keepalived.conf:" + message);
  }
}
