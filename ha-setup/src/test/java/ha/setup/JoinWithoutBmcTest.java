package ha.setup;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.CommandOutcome;
import ha.agents.filesystem.NfsMount;
import ha.fencing.FenceTopology;
import ha.model.DeviceId;
import ha.model.NfsShare;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;
import ha.setup.Doubles.FakeMachine;
import ha.setup.Doubles.FakePerson;
import ha.setup.FirstServer.BmcNeed;
import ha.setup.preflight.PreflightIssue;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two fake servers without BMCs form a cluster over loopback. */
final class JoinWithoutBmcTest implements ClusterYaml {
  private static final String SERVICE = "resources:\n  web: {agent: 'systemd:nginx'}\n";

  private final FakeMachine alice = new FakeMachine("alice", 1);
  private final FakeMachine bob = new FakeMachine("bob", 2);
  private final FakePerson atAlice = new FakePerson().answers("to join?", "y");
  private final FakePerson atBob = new FakePerson();
  private final FirstServer first =
      new FirstServer(SetupQuestions.of("hactl init", atAlice), alice, alice.facts());

  @TempDir Path root;
  private boolean running;

  @BeforeEach
  void addHardwareWatchdogs() {
    alice.watchdog = "iTCO_wdt";
    bob.watchdog = "SP5100 TCO timer";
  }

  @Test
  void watchdogsAndANasFenceBothServers() throws Exception {
    first.prepare(BmcNeed.NONE, false);

    assertThat(join(watchdogs(false))).isTrue();

    assertThat(levels()).containsExactly("[[nas]]", "[[nas]]");
    assertThat(read()).doesNotContain("fencing:").isEqualTo(bob.files.get(FirstServer.DEFINITIONS));
    assertThat(FenceMethod.of(definitions(), "bob")).contains(FenceMethod.WATCHDOG);
    assertThat(atBob.asked).isEmpty();
    assertThat(bob.preparedForVms).isTrue();
  }

  @Test
  void softdogAsTheOnlyFenceNeedsTheOption() throws Exception {
    bob.watchdog = "Software Watchdog";
    first.prepare(BmcNeed.NONE, false);

    assertThat(join(watchdogs(false))).isFalse();
    assertThat(atAlice.heard)
        .anyMatch(line -> line.startsWith("REFUSES: bob has no usable hardware"));
    assertThat(bob.files).isEmpty();

    assertThat(join(watchdogs(true))).isTrue();
  }

  @Test
  void aSingleServerGetsItsFenceDeviceWithTheSecondOne() throws Exception {
    startAloneWithAService();

    assertThat(join(watchdogs(false))).isTrue();

    assertThat(levels()).containsExactly("[[nas]]", "[[nas]]");
    assertThat(read()).doesNotContain("fencing:");
  }

  @Test
  void aSingleServerIsAskedForItsBmcBeforeAJoin() throws Exception {
    startAloneWithAService();
    atAlice.answers("this server's BMC", "10.0.9.1").answers("Password", "right");
    atBob.answers("this server's BMC", "10.0.9.2").answers("Password", "right");

    first.addBmc(this);
    assertThat(join(JoinSettings.PLAIN)).isTrue();

    assertThat(levels()).containsExactly("[[alice-bmc]]", "[[bob-bmc]]");
    assertThat(read()).doesNotContain("fencing:");
    assertThat(bob.preparedForVms).isFalse();
  }

  @Test
  void anInterruptedSetupCanDropItsBmc() throws Exception {
    atAlice.answers("this server's BMC", "10.0.9.1").answers("Password", "right");
    first.prepare(BmcNeed.REQUIRED, false);
    first.prepare(BmcNeed.NONE, false);

    assertThat(join(watchdogs(false))).isTrue();

    assertThat(read()).doesNotContain("bmc");
  }

  @Test
  void eachServerGetsItsOwnOutlet() throws Exception {
    atAlice
        .answers("Fence agent", "fence_missing", "fence_apc_snmp")
        .answers("power strip", "10.0.9.5")
        .answers("server's outlet", "3, 3", "3, 4")
        .answers("SNMP community", "s3cret");
    first.prepare(BmcNeed.NONE, false);

    assertThat(join(new JoinSettings(FenceMethod.OUTLETS, Optional.empty(), false, true))).isTrue();

    assertThat(levels()).containsExactly("[[alice-outlet]]", "[[bob-outlet]]");
    assertThat(
            Objects.requireNonNull(definitions().fenceDevices().get(new DeviceId("bob-outlet")))
                .parameters())
        .isEqualTo(
            Map.of("ip", "10.0.9.5", "host-map", "bob:4", "community-file", "secrets/outlets"));
    assertThat(bob.files).containsEntry("secrets/outlets", "s3cret\n");
    assertThat(atAlice.heard)
        .contains("REFUSES: each server needs its own outlet")
        .anyMatch(line -> line.contains("fence_missing is not installed"));
    assertThat(FenceMethod.of(definitions(), "alice")).contains(FenceMethod.OUTLETS);
  }

  @Test
  void aReinstalledServerKeepsItsFenceDisk() throws Exception {
    first.prepare(BmcNeed.NONE, false);
    assertThat(join(watchdogs(false))).isTrue();
    String before = read();
    running = true;

    assertThat(join(new JoinSettings(FenceMethod.WATCHDOG, Optional.empty(), false, false)))
        .isTrue();

    assertThat(read()).isEqualTo(before);
  }

  private void startAloneWithAService() throws SetupFailure {
    first.prepare(BmcNeed.OPTIONAL, false);
    alice.files.put(FirstServer.DEFINITIONS, read() + SERVICE);
    assertThat(definitions().fenceDevices()).isEmpty();
    running = true;
  }

  private JoinSettings watchdogs(boolean allowsSoftdog) throws IOException {
    Files.writeString(Files.createDirectories(root.resolve("proc/self")).resolve("mounts"), "");
    Files.writeString(Files.createDirectories(root.resolve("sbin")).resolve("mount.nfs"), "");
    NfsMount mount = new NfsMount(root, (_, _) -> new CommandOutcome.Exited(0, "", Duration.ZERO));
    NasTieBreaker nas = new NasTieBreaker(new NfsShare("127.0.0.9", "/cluster"), mount);
    return new JoinSettings(FenceMethod.WATCHDOG, Optional.of(nas), allowsSoftdog, true);
  }

  private boolean join(JoinSettings settings) throws Exception {
    try (JoinListener listener =
        JoinListener.open(List.of(InetAddress.getLoopbackAddress()), 0, Duration.ofMinutes(5))) {
      CompletableFuture<Boolean> joined =
          CompletableFuture.supplyAsync(() -> joinAsBob(listener.code()));
      try (JoinRequest request = listener.next().orElseThrow()) {
        NodeAdmission admission =
            new NodeAdmission(
                first.questions(),
                alice,
                alice.facts(),
                this,
                InstantSource.system(),
                settings,
                request);
        if (admission.welcome(request.from())) {
          admission.admit();
        }
      }
      return joined.join();
    }
  }

  private boolean joinAsBob(String code) {
    try {
      new JoiningServer(
              SetupQuestions.of("hactl join", atBob), bob, bob.facts(), InstantSource.system())
          .join(code);
      return true;
    } catch (SetupFailure e) {
      return false;
    }
  }

  /** Unlike the setup's own reader, this one is strict. */
  private Definitions definitions() {
    var result = new YamlReader().read("made", read());
    assertThat(result.error()).isEmpty();
    return result.definitions().orElseThrow();
  }

  private List<String> levels() {
    return List.of("alice", "bob").stream()
        .map(node -> FenceTopology.levels(definitions(), new NodeName(node)).toString())
        .toList();
  }

  @Override
  public String read() {
    return alice.files.getOrDefault(FirstServer.DEFINITIONS, "");
  }

  @Override
  public void write(YamlChange change, String why) {
    assertThat(change.before()).isEqualTo(alice.files.get(FirstServer.DEFINITIONS));
    alice.files.put(FirstServer.DEFINITIONS, change.after());
  }

  @Override
  public List<PreflightIssue> against(String node) {
    return List.of();
  }

  @Override
  public boolean inForce() {
    return running;
  }
}
