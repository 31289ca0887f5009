package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.DoctorFinding;
import ha.api.LastBackup;
import ha.api.NodeCheckup;
import ha.api.NodeCheckup.CertificateExpiry;
import ha.api.NodeCheckup.LinkInterface;
import ha.api.ServerCertificate;
import ha.model.DeviceId;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveHostTest {
  private static final String NODE = "node: alice\nwatchdog: /dev/watchdog0\n";
  private static final String CLUSTER =
      """
      cluster: {name: shop}
      nodes:
        alice: {links: [10.0.0.1, 10.0.1.1]}
        bob: {links: [10.0.0.2, 10.0.1.2]}
      resources:
        balancer: {agent: "systemd:keepalived"}
      """;

  private final FakeMachine machine;

  LiveHostTest(@TempDir Path root) {
    this.machine = FakeMachine.in(root);
  }

  /** The daemon holds the watchdog, a managed unit runs, and an unrelated interface uses DHCP. */
  @BeforeEach
  void boot() throws IOException {
    machine
        .says("ip -json", Stream.of(0, 1, 2).map(n -> ethernet(n, n == 2)).toList().toString())
        .says("timedatectl show", "yes\n")
        .file("/proc/sys/kernel/hostname", "alice.example.org\n")
        .file("/proc/self/status", "Name:\tjava\nUid:\t0\t0\t0\t0\n")
        .file("/sys/class/watchdog/watchdog0/state", "active\n");
    keepalivedIs("disabled");
  }

  private static String ethernet(int number, boolean dhcp) {
    return """
    {"ifname": "eth%1$s", "flags": ["LOWER_UP"], "mtu": 1500,
     "addr_info": [{"local": "10.0.%1$s.1", "prefixlen": 24, "dynamic": %2$s}]}
    """
        .formatted(number, dhcp);
  }

  private void keepalivedIs(String enablement) {
    String absent = "LoadState=not-found\nActiveState=inactive\nUnitFileState=\nWantedBy=\n\n";
    String unit =
        "LoadState=loaded\nActiveState=active\nUnitFileState=" + enablement + "\nWantedBy=\n\n";
    machine.says("systemctl show", absent.repeat(2) + unit + absent.repeat(8) + unit);
  }

  private NodeCheckup check(String node, String cluster) throws Exception {
    NodeConfig config =
        NodeConfigReader.read(machine.file("/had.yaml", node).root().resolve("had.yaml"), _ -> {});
    return new LiveHost(
            machine.source(), config, YamlReader.definitionsIn("test", cluster).orElseThrow())
        .check(List.of(), Optional.empty());
  }

  private List<String> codes(String node, String cluster) throws Exception {
    return check(node, cluster).findings().stream().map(finding -> finding.code().value()).toList();
  }

  @Test
  void runningClusterCausesNoFindings() throws Exception {
    assertThat(codes(NODE, CLUSTER)).isEmpty();
    assertThat(check(NODE, CLUSTER).links())
        .extracting(LinkInterface::name)
        .containsExactly("eth0", "eth1");
  }

  @Test
  void findsChangesSinceTheSetup() throws Exception {
    keepalivedIs("enabled");
    machine
        .says("timedatectl show", "no\n")
        .file("/proc/sys/kernel/hostname", "other")
        .file("/sys/class/watchdog/watchdog0/state", "inactive")
        .link("/sys/class/net/eth2/lower_eth0", "../eth0");
    assertThat(codes("node: alice\n", CLUSTER.replace("10.0.1.", "10.0.2.")))
        .containsExactly(
            "hostname-mismatch",
            "time-not-synchronized",
            "dynamic-address",
            "single-network",
            "watchdog-unavailable",
            "other-manager-active");
  }

  @Test
  void missingProgramsAndPrivilegesAreNotChecked() throws Exception {
    machine.programs().clear();
    machine
        .file("/proc/self/status", "Uid:\t1000\t1000\t1000\t1000\n")
        .file("/usr/libexec/qemu-kvm", "");
    assertThat(check(NODE, CLUSTER).findings())
        .hasSize(5)
        .allMatch(f -> f.severity() == DoctorFinding.Grade.NOT_CHECKED);
  }

  @Test
  void linkWithoutAnInterfaceIsNotChecked() throws Exception {
    assertThat(codes(NODE, CLUSTER.replace("10.0.1.", "10.0.7."))).containsExactly("check-skipped");
  }

  @Test
  void witnessNeedsNoWatchdogAndMayRunAnyUnit() throws Exception {
    keepalivedIs("enabled");
    String cluster =
        CLUSTER.replace("1.1]}", "1.1], kind: witness}\n  carol: {links: [10.0.0.3, 10.0.1.3]}");
    assertThat(codes("node: alice\n", cluster)).isEmpty();
  }

  @Test
  void versionsOmitThePatchLevel() throws Exception {
    machine
        .file("/sys/module/drbd/version", "9.2.14\n")
        .file("/usr/libexec/qemu-kvm", "")
        .says("/usr/libexec/qemu-kvm --version", "QEMU emulator version 10.0.2 (build 3.1)\n")
        .file("/proc/xen/capabilities", "control_d")
        .file("/sys/hypervisor/version/major", "4")
        .file("/sys/hypervisor/version/minor", "20");
    assertThat(check(NODE, CLUSTER).software())
        .isEqualTo(Map.of("DRBD", "9.2", "QEMU", "10.0", "Xen", "4.20"));
  }

  @Test
  void damagedBackupRecordCountsAsNoBackup() throws Exception {
    LastBackup backup = new LastBackup(Instant.EPOCH, 3);
    backup.write(machine.source().at("/var/lib/had"));
    assertThat(check(NODE, CLUSTER).backup()).contains(backup);
    machine.file("/var/lib/had/last-backup", "{");
    assertThat(check(NODE, CLUSTER).backup()).isEmpty();
  }

  @Test
  void readsOnlyCertificatesThatAnAgentVerifies() throws Exception {
    ServerCertificate certificate = ServerCertificate.create("bmc", Duration.ofDays(5));
    try (ServerSocket bmc =
        certificate
            .context()
            .getServerSocketFactory()
            .createServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      String cluster =
          CLUSTER.replace("1.2]}", "1.2], fence: [bmc]}")
              + "fence-devices: {bmc: {agent: fence_redfish, ip: 127.0.0.1, ipport: "
              + bmc.getLocalPort()
              + "}}\n";
      Thread.ofPlatform()
          .daemon()
          .start(
              new FutureTask<>(() -> {
                try (Socket client = bmc.accept()) {
                  return client.getInputStream().read();
                }
              }));
      assertThat(check(NODE, cluster.replace("ipport", "ssl-insecure: 1, ipport")).certificates())
          .isEmpty();
      assertThat(check(NODE, cluster).certificates())
          .containsExactly(
              new CertificateExpiry(
                  Optional.of(new DeviceId("bmc")),
                  certificate.certificate().getNotAfter().toInstant()));
      assertThat(codes(NODE, cluster.replace("ipport: ", "ipport: x")))
          .containsExactly("check-skipped");
    }
  }

  @Test
  void theLanIsSuggestedBeforeADirectCable() throws Exception {
    machine
        .says("ip -json", Stream.of(0, 1, 2, 3).map(n -> ethernet(n, false)).toList().toString())
        .file("/sys/class/net/eth1/bridge/stp_state", "0")
        .file("/sys/class/net/eth1/lower_eno1/device", "")
        .file(
            "/proc/net/route",
            "Iface\tDestination\tGateway\neth0\t0000000A\t00000000\neth2\t00000000\tFE02000A\n")
        .file(
            "/proc/net/ipv6_route",
            "%1$s 00 %1$s 00 %1$s 00000400 00000001 00000000 00000001     eth3\n"
                .formatted("0".repeat(32)));
    assertThat(LocalNetworks.of(machine.source(), Set.of()))
        .extracting(own -> own.port())
        .containsExactly("eth2", "eth3", "eth1", "eth0");
  }

  @Test
  void softdogIsAFindingOnlyAsTheOnlyFence() throws Exception {
    String pair =
        """
        cluster: {name: test}
        nodes:
          alice: {links: [10.0.0.1], fence: %1$s}
          bob: {links: [10.0.0.2], fence: %1$s}
        fence-devices:
          pdu: {agent: fence_dummy}
          nas: {agent: disk, device: /dev/sdz, auto-timeout: 15s}
        """;
    machine.file("/sys/class/watchdog/watchdog0/identity", "Software Watchdog");

    assertThat(codes(NODE, pair.formatted("[nas]"))).contains("softdog-only-fence");
    assertThat(codes(NODE, pair.formatted("[[pdu], [nas]]"))).doesNotContain("softdog-only-fence");
  }
}
