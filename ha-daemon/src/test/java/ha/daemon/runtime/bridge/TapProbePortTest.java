package ha.daemon.runtime.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentSettings;
import ha.model.NodeName;
import ha.model.system.OptionalFiles;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageTools;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Two real bridges, joined by a cable, in a network namespace that ends with the test. */
@NeedsRoot
class TapProbePortTest {
  private static final StorageTools TOOLS =
      new StorageTools(new LocalStorageHost(AgentSettings.nowhere().commands(), ""));

  private static final String SETUP =
      """
      mount -t sysfs sysfs /sys
      ip link add cable0 type veth peer name cable1
      for i in 0 1; do
        ip link add test$i up type bridge
        ip link set cable$i address fc:ff:00:00:00:0$i mtu 9000 master test$i up
      done
      exec "$@"
      """;

  @Test
  void takesThePathOfAGuestAndLeavesTheBridgeUnchanged() throws IOException, InterruptedException {
    Needs.root();
    Needs.program(Path.of("/usr/sbin/nft"), "nftables");
    String output =
        TOOLS.query(
            "unshare",
            "--net",
            "--mount",
            "sh",
            "-ec",
            SETUP,
            "sh",
            System.getProperty("java.home") + "/bin/java",
            "--enable-native-access=ALL-UNNAMED",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            InsideProbeNamespace.class.getName());
    assertThat(output).contains("ports left: [/sys/class/net/test0/brif/cable0]");
  }

  /** A separate process, because a JVM cannot enter a mount namespace. */
  static final class InsideProbeNamespace {
    private InsideProbeNamespace() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
      Path bridge = Path.of("/sys/class/net/test0");
      try (ProbePort alice = new TapProbePort(new NodeName("alice"), "test0", TOOLS);
          ProbePort bob = new TapProbePort(new NodeName("bob"), "test1", TOOLS)) {
        StorageTools.await(() -> passes(alice, bob));
        assertThat(bridge.resolve("address")).hasContent("fc:ff:00:00:00:00");
        assertThat(bridge.resolve("mtu")).hasContent("9000");

        TOOLS.run(
            "sh",
            "-ec",
            "ip link del test1; ip link add test1 up type bridge; ip link set cable1 master test1");
        StorageTools.await(() -> passes(bob, alice));

        // The IP firewall sees bridged packets only with br_netfilter, which a test must not load.
        String table = Files.exists(Path.of("/proc/sys/net/bridge")) ? "ip t" : "bridge t";
        TOOLS.run(
            "nft",
            "add table %s; add chain %s c { type filter hook forward priority 0; policy drop; }"
                .formatted(table, table));
        assertThat(passes(alice, bob)).isFalse();
        TOOLS.run("nft", "add rule " + table + " c ip daddr 169.254.0.2 udp dport 9 accept");
        StorageTools.await(() -> passes(alice, bob));
      }
      System.out.println("ports left: " + OptionalFiles.entries(bridge.resolve("brif"), "*"));
    }

    private static boolean passes(ProbePort from, ProbePort to)
        throws IOException, InterruptedException {
      if (!from.connect() || !to.connect()) {
        return false;
      }
      ProbeFrame frame = new ProbeFrame(to.address(), from.address(), true);
      from.send(frame);
      return to.receive().contains(frame);
    }
  }
}
