package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.json.Json;
import ha.setup.preflight.LinkProbe.Heard;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two machines with a cable between them, as network namespaces. */
@NeedsRoot
class LinkProbeNetworkTest {
  private static final String ALICE = "ha-" + ProcessHandle.current().pid() + "-trial-a";
  private static final String BOB = "ha-" + ProcessHandle.current().pid() + "-trial-b";

  @BeforeEach
  void connect() throws IOException, InterruptedException {
    Needs.root();
    Needs.that(Files.exists(Path.of("/usr/sbin/ip")), "there is no ip; install iproute2");
    run("ip", "netns", "add", ALICE);
    run("ip", "netns", "add", BOB);
    run(
        "ip", "-n", ALICE, "link", "add", "eth0", "type", "veth", "peer", "name", "eth0", "netns",
        BOB);
    for (String end : List.of(ALICE + " 10.0.0.1/24", BOB + " 10.0.0.2/24")) {
      String[] words = end.split(" ");
      run("ip", "-n", words[0], "address", "add", words[1], "dev", "eth0");
      run("ip", "-n", words[0], "link", "set", "eth0", "up");
    }
  }

  @AfterEach
  void remove() throws IOException, InterruptedException {
    for (String name : List.of(ALICE, BOB)) {
      if (Files.exists(Path.of("/run/netns", name))) {
        run("ip", "netns", "delete", name);
      }
    }
  }

  private static void run(String... words) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(String.join(" ", words) + ": " + said).isZero();
  }

  private static Process side(String namespace, String... args) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "ip",
                "netns",
                "exec",
                namespace,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LinkProbeMain.class.getName()));
    words.addAll(List.of(args));
    return new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  private static Heard heard(Process side) throws IOException {
    return Json.read(side.getInputStream().readAllBytes(), Heard.class);
  }

  private static List<PreflightIssue> tried() throws IOException {
    Process alice = side(ALICE, "alice", "10.0.0.1", "10.0.0.2");
    Process bob = side(BOB, "bob", "10.0.0.2", "10.0.0.1");
    return LinkVerdict.of(heard(alice), heard(bob));
  }

  @Test
  void cableIsNoConcern() throws IOException {
    assertThat(tried()).isEmpty();
  }

  @Test
  void firewallOfOneSideIsFoundAndOpenedByTheCommand() throws IOException, InterruptedException {
    Needs.that(Files.exists(Path.of("/usr/sbin/nft")), "there is no nft; install nftables");
    run("ip", "netns", "exec", BOB, "nft", "add table inet filter");
    run(
        "ip",
        "netns",
        "exec",
        BOB,
        "nft",
        "add chain inet filter input { type filter hook input priority filter; policy drop; }");
    run(
        "ip",
        "netns",
        "exec",
        BOB,
        "nft",
        "add rule inet filter input ct state established accept");

    List<PreflightIssue> found = tried();

    assertThat(found)
        .singleElement()
        .satisfies(c -> {
          assertThat(c.cause()).contains("to bob (10.0.0.2) nothing arrives on UDP port 7805");
          assertThat(c.remedy()).startsWith("on bob: nft insert rule inet filter input ");
        });
    String command = found.getFirst().remedy().substring("on bob: ".length());
    List<String> words = new ArrayList<>(List.of("ip", "netns", "exec", BOB));
    words.addAll(List.of(command.split(" # ")[0].split(" ")));
    run(words.toArray(String[]::new));
    assertThat(tried()).isEmpty();
  }

  @Test
  void smallMtuIsToldApartFromAFirewall() throws IOException, InterruptedException {
    run("ip", "-n", BOB, "link", "set", "eth0", "mtu", "1280");

    assertThat(tried())
        .isNotEmpty()
        .allSatisfy(c -> {
          assertThat(c.gravity()).isEqualTo(PreflightIssue.Severity.WARNS);
          assertThat(c.cause()).contains("small packets arrive").contains("MTU");
        });
  }

  /** Simulates a switch that separates the two networks. */
  @Test
  void machinesThatDoNotSeeEachOtherAreToldApartFromAFirewall()
      throws IOException, InterruptedException {
    Needs.that(Files.exists(Path.of("/usr/sbin/nft")), "there is no nft; install nftables");
    for (String name : List.of(ALICE, BOB)) {
      run("ip", "netns", "exec", name, "nft", "add table arp filter");
      run(
          "ip",
          "netns",
          "exec",
          name,
          "nft",
          "add chain arp filter input { type filter hook input priority 0; policy drop; }");
    }

    assertThat(tried())
        .singleElement()
        .satisfies(c -> assertThat(c.remedy()).startsWith("check the cable, switch and VLAN"));
  }
}
