package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.CommandOutcome;
import ha.membership.ledger.DirectoryDisk;
import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.LogEntry;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.setup.preflight.HostFacts.FormerSetup;
import ha.setup.preflight.HostFacts.OwnAddress;
import ha.setup.preflight.HostFacts.WatchdogFound;
import ha.setup.preflight.PreflightIssue.Severity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostPreflightTest {
  private static final Path CONFIG = Path.of("/etc/had/had.yaml");
  private static final String CLUSTER =
      """
      cluster: {name: shop}
      nodes:
        alice: {links: [10.0.0.1]}
        bob: {links: [10.0.0.2]}
      resources:
        front: {agent: ip, with: {address: 172.16.0.1/24}}
      """;

  private final FakeMachine machine;

  HostPreflightTest(@TempDir Path root) {
    this.machine = FakeMachine.in(root);
  }

  @BeforeEach
  void boot() throws IOException {
    machine
        .says("ip -json address show", resource("addresses.json"))
        .file("/proc/sys/kernel/hostname", "alice\n")
        .file("/proc/1/comm", "systemd\n")
        .file("/sys/class/watchdog/watchdog0/identity", "iTCO_wdt\n")
        .file("/sys/class/watchdog/watchdog0/state", "inactive\n")
        .file("/sys/class/net/xenbr0/bridge/bridge_id", "8000.6a9a4f6bb075\n")
        .file("/sys/class/net/eth2/device/vendor", "0x8086\n")
        .link("/sys/class/net/xenbr0/lower_eth2", "../eth2");
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = HostPreflightTest.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private HostPreflight look() {
    return HostPreflight.of(machine.source(), CONFIG);
  }

  private List<String> links() {
    return look().facts().addresses().stream()
        .filter(a -> a.unfit().isEmpty())
        .map(OwnAddress::address)
        .toList();
  }

  private Optional<String> unfit(String address) {
    return look().facts().addresses().stream()
        .filter(a -> a.address().equals(address))
        .findFirst()
        .flatMap(OwnAddress::unfit);
  }

  @Test
  void cleanHostCausesNoFindings() {
    assertThat(look().concerns()).isEmpty();
    assertThat(look().facts().name()).isEqualTo("alice");
  }

  @Test
  void oneAddressOfEachNetworkMayBeALink() {
    assertThat(links()).containsExactly("172.16.0.1", "10.0.0.1", "192.168.9.1");
    assertThat(unfit("10.0.0.50")).hasValue("shares eth0 with 10.0.0.1");
    assertThat(unfit("10.0.5.5")).hasValue("is a single-host address");
  }

  @Test
  void bridgeWithoutAnUplinkIsNotProposedAsALink() throws IOException {
    Files.delete(machine.root().resolve("sys/class/net/xenbr0/lower_eth2"));

    assertThat(links()).containsExactly("10.0.0.1", "192.168.9.1");
    assertThat(unfit("172.16.0.1"))
        .hasValue("belongs to the virtual machines or containers on xenbr0");
  }

  @Test
  void virtualIpIsNotProposedAsALink() throws IOException {
    machine.file("/etc/had/cluster.yaml", CLUSTER);

    assertThat(unfit("172.16.0.1")).hasValue("is a virtual IP of the cluster");
  }

  @Test
  void linksOnTheSamePhysicalPortAreReported() throws IOException {
    machine
        .link("/sys/class/net/eth0/lower_eno1", "../eno1")
        .link("/sys/class/net/eth1/lower_eno1", "../eno1")
        .link("/sys/class/net/eth2/lower_eno1", "../eno1");

    assertThat(look().concerns())
        .singleElement()
        .satisfies(c -> assertThat(c.cause()).endsWith("use the same physical port, eno1"));
  }

  @Test
  void dhcpAddressIsReported() throws IOException {
    String lent = resource("addresses.json").replace("\"label\":\"eth1\"", "\"dynamic\":true");
    machine.says("ip -json address show", lent);

    assertThat(look().concerns())
        .singleElement()
        .satisfies(
            c -> assertThat(c.cause()).startsWith("192.168.9.1 on eth1 is assigned by DHCP"));
  }

  @Test
  void watchdogInUseBySystemdIsReported() throws IOException {
    machine.link("/proc/1/fd/40", "/dev/watchdog0");

    assertThat(look().facts().watchdogs())
        .containsExactly(new WatchdogFound("/dev/watchdog0", "iTCO_wdt", Optional.of("systemd")));
    assertThat(look().concerns())
        .singleElement()
        .satisfies(c -> assertThat(c.remedy()).startsWith("set RuntimeWatchdogSec=0"));
  }

  @Test
  void softdogAdviceSurvivesAReboot() throws IOException {
    Files.delete(machine.root().resolve("sys/class/watchdog/watchdog0/identity"));
    Files.delete(machine.root().resolve("sys/class/watchdog/watchdog0/state"));
    Files.delete(machine.root().resolve("sys/class/watchdog/watchdog0"));
    assertThat(look().concerns())
        .extracting(PreflightIssue::remedy)
        .containsExactly(
            "modprobe softdog && echo softdog > /etc/modules-load.d/softdog.conf; then set"
                + " 'watchdog' in had.yaml and restart the daemon");
    assertThat(look().concernsWithAutomaticWatchdog()).isEmpty();

    machine.file(
        "/lib/modprobe.d/blacklist_linux_6.8.0-41-generic.conf",
        "blacklist shwdt\nblacklist softdog\n");
    assertThat(look().concerns())
        .singleElement()
        .satisfies(c -> assertThat(c.remedy()).contains("ExecStartPre=+modprobe softdog"));
  }

  @Test
  void hardwareWatchdogIsPreferredToSoftdog() throws IOException {
    machine
        .file("/sys/class/watchdog/watchdog0/identity", "Software Watchdog\n")
        .file("/sys/class/watchdog/watchdog1/identity", "iTCO_wdt\n");

    assertThat(look().facts().watchdogs())
        .extracting(WatchdogFound::device)
        .containsExactly("/dev/watchdog1", "/dev/watchdog0");
  }

  @Test
  void configurationOfAnotherMachineIsCalledCopied() throws IOException {
    machine.file("/etc/had/had.yaml", "node: bob\n");

    assertThat(look().concerns())
        .containsExactly(
            new PreflightIssue(
                Optional.of(SetupCode.PREVIOUS_SETUP_FOUND.code()),
                Severity.REFUSES,
                "/etc/had/had.yaml was copied from bob, but this server is alice",
                "rm /etc/had/had.yaml"));
  }

  @Test
  void leftoverKeyFileIsReported() throws IOException {
    machine.file("/etc/had/key", "x");

    assertThat(look().concerns())
        .singleElement()
        .satisfies(c -> assertThat(c.cause()).contains("copied to this server or left behind"));
  }

  @Test
  void readsTheExistingClusterWithoutChangingItsState() throws IOException {
    machine
        .file("/etc/had/had.yaml", "node: alice\n")
        .file("/etc/had/key", "x")
        .file("/etc/had/cluster.yaml", CLUSTER);
    Path state = machine.root().resolve("var/lib/had");
    Files.createDirectories(state);
    Files.setPosixFilePermissions(state, PosixFilePermissions.fromString("rwx------"));
    try (LedgerStore ledger = LedgerStore.open(DirectoryDisk.open(state), Instant.EPOCH)) {
      // This is the state while the daemon waits for the other servers, so setup may continue.
      assertThat(look().facts().former().ledger()).isFalse();
      var applied = new LedgerEntry.DefinitionsApplied(Instant.EPOCH, CLUSTER, "root@alice", "");
      ledger.perform(new DiskWrite.Append(List.of(new LogEntry(1, new Term(1), applied)), 1));
    }
    byte[] before = Files.readAllBytes(state.resolve("meta"));

    assertThat(look().facts().former())
        .isEqualTo(
            new FormerSetup(
                Optional.of("alice"), Optional.of("shop"), List.of("alice", "bob"), true, true));
    assertThat(look().concerns()).isEmpty();
    assertThat(state.resolve("meta")).hasBinaryContent(before);
  }

  @Test
  void machineWithoutNameIsRefused() throws IOException {
    machine.file("/proc/sys/kernel/hostname", "localhost.localdomain\n");

    assertThat(look().concerns())
        .singleElement()
        .satisfies(c -> assertThat(c.remedy()).isEqualTo("hostnamectl set-hostname NAME"));
  }

  @Test
  void bmcWithoutADriverIsReportedAsNotChecked() throws IOException {
    machine.file("/sys/firmware/dmi/entries/38-0/type", "38\n");

    assertThat(look().concerns())
        .singleElement()
        .satisfies(c -> assertThat(c.gravity()).isEqualTo(Severity.UNSEEN));
  }

  @Test
  void readsTheLanAddressOfTheBmc() {
    BmcDriver driver =
        (networkFunction, command, data) ->
            switch (command) {
              case BmcDriver.GET_SYSTEM_GUID -> Optional.of(new byte[16]);
              case BmcDriver.GET_CHANNEL_INFO ->
                  Optional.of(new byte[] {(byte) data[0], (byte) (data[0] == 2 ? 0x04 : 0x05)});
              default ->
                  data[0] == 2
                      ? Optional.of(new byte[] {0x11, 10, 0, 9, (byte) 201})
                      : Optional.empty();
            };

    assertThat(driver.look().address()).hasValue("10.0.9.201");
  }

  private void addInterfaces(String json) throws IOException {
    machine.says(
        "ip -json address show",
        "[" + json + "," + resource("addresses.json").strip().substring(1));
  }

  private static String port(String name, String address, int prefix, String scope) {
    return """
    {"ifname":"%s","flags":["UP","LOWER_UP"],"mtu":1500,
     "addr_info":[{"local":"%s","prefixlen":%d,"scope":"%s","dynamic":true}]}
    """
        .formatted(name, address, prefix, scope);
  }

  @Test
  void usbPortsToTheBmcAreNotProposed() throws IOException {
    addInterfaces(
        port("usb0", "169.254.95.120", 24, "global")
            + ","
            + port("usb1", "16.1.15.2", 30, "global"));
    machine.file("/sys/class/net/usb1/device/uevent", "DEVTYPE=usb_interface\nDRIVER=cdc_ncm\n");

    assertThat(links()).containsExactly("172.16.0.1", "10.0.0.1", "192.168.9.1");
    assertThat(look().concerns()).isEmpty();
  }

  @Test
  void linkLocalAddressIsProposedIfThereIsNoOther() {
    machine.says("ip -json address show", "[" + port("eth0", "169.254.0.1", 24, "global") + "]");

    assertThat(links()).containsExactly("169.254.0.1");
  }

  @Test
  void portsOfGuestsAreNotAmongTheFacts() throws IOException {
    List<OwnAddress> before = look().facts().addresses();
    addInterfaces(port("vif1.0", "fe80::fcff:ffff:feff:ffff", 64, "link"));

    assertThat(look().facts().addresses()).isEqualTo(before);
  }

  @Test
  void failureOfIpIsReportedWithItsCause() {
    assertThat(refusal(new CommandOutcome.Expired("", List.of(), List.of())))
        .contains("ip timed out after 30 s")
        .doesNotContain("install");
    assertThat(refusal(new CommandOutcome.Exited(0, "[{\"ifname\":", Duration.ZERO)))
        .contains("not the expected JSON");
    assertThat(refusal(new CommandOutcome.Exited(127, "", Duration.ZERO)))
        .contains("apt install iproute2");
  }

  private String refusal(CommandOutcome ofIp) {
    FactSource source =
        new FactSource(
            machine.root(),
            (command, _) -> {
              assertThat(command.errorsToo()).as("output is for parsing").isFalse();
              return ofIp;
            });
    PreflightIssue refusal =
        PreflightIssue.refusal(HostPreflight.of(source, CONFIG).concerns()).orElseThrow();
    return refusal.cause() + "; " + refusal.remedy();
  }
}
