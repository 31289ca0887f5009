package ha.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.yaml.YamlReader;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.Machines;
import ha.setup.preflight.PreflightIssue;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A fake witness that is only in the LAN joins two servers over loopback. */
final class WitnessAdmissionTest {
  /** Shared, because creating its certificate is slow. */
  private static JoinListener listener;

  private final Doubles.FakeMachine alice = new Doubles.FakeMachine("alice", 1);
  private final Doubles.FakeMachine carol = new Doubles.FakeMachine("carol", 3);
  private final SortedMap<NodeName, String> keys =
      new TreeMap<>(Map.of(new NodeName("alice"), alice.key().text()));
  private String yaml = "";
  private int writes;

  private final ClusterYaml cluster =
      new ClusterYaml() {
        @Override
        public String read() {
          return yaml;
        }

        @Override
        public void write(YamlChange change, String why) {
          assertThat(change.before()).isEqualTo(yaml);
          yaml = change.after();
          writes++;
        }

        @Override
        public List<PreflightIssue> against(String node) {
          return List.of();
        }

        @Override
        public boolean inForce() {
          return true;
        }

        @Override
        public SortedMap<NodeName, String> keys() {
          return keys;
        }

        @Override
        public void accept(String node, String key) {
          keys.put(new NodeName(node), key);
        }
      };

  WitnessAdmissionTest() throws SetupFailure {
    var person =
        new Doubles.FakePerson()
            .answers("this server's BMC", "10.0.9.1")
            .answers("Password", "right");
    new FirstServer(SetupQuestions.of("hactl init", person), alice, alice.facts())
        .prepare(FirstServer.BmcNeed.REQUIRED, true);
    String first = alice.read(FirstServer.DEFINITIONS).orElseThrow();
    yaml =
        NodeYaml.withBmc(
            NodeYaml.withNode(
                first, NodeAdmission.read(first), "bob", List.of("10.0.0.2", "192.168.9.2")),
            "bob",
            new BmcAccess("10.0.9.2", "ha", ""));
  }

  @BeforeAll
  static void listen() throws IOException {
    listener =
        JoinListener.open(List.of(InetAddress.getLoopbackAddress()), 0, Duration.ofMinutes(10));
  }

  @AfterAll
  static void close() {
    listener.close();
  }

  private WitnessAdmission join(String name, String address) throws Exception {
    var person = new Doubles.FakePerson();
    HostFacts facts = Machines.of(name, Build.NEWEST, Machines.at("eth0", address, 24, 1500));
    var joining =
        new JoiningServer(
            SetupQuestions.of("hactl join", person), carol, facts, InstantSource.system());
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var joined =
          threads.submit(() -> {
            joining.joinAsWitness(listener.code());
            return person.asked;
          });
      try (JoinRequest request = listener.next().orElseThrow()) {
        var answers = SetupQuestions.answered("hactl init", person, "answers", "witness: " + name);
        var admission = new WitnessAdmission(answers, alice, alice.facts(), cluster, request);
        assertThat(admission.welcome()).isTrue();
        admission.admit();
        request.connection().close();
        assertThat(joined.get()).isEmpty();
        assertThat(person.heard)
            .containsSubsequence("Configuring " + name, "Starting the daemon on " + name);
        return admission;
      }
    }
  }

  /** An accepted applicant would reserve the code, and the real server could no longer use it. */
  @Test
  void aWitnessWithAServersCodeIsRefusedBeforeThePrompt() throws Exception {
    var person = new Doubles.FakePerson();
    var joining =
        new JoiningServer(
            SetupQuestions.of("hactl join", person), carol, carol.facts(), InstantSource.system());
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var joined =
          threads.submit(() -> {
            joining.joinAsWitness(listener.code());
            return true;
          });
      try (JoinRequest request = listener.next().orElseThrow()) {
        var answers = SetupQuestions.answered("hactl init", person, "answers", "admit: carol");
        var admission =
            new NodeAdmission(
                answers,
                alice,
                alice.facts(),
                cluster,
                InstantSource.system(),
                JoinSettings.PLAIN,
                request);
        assertThat(admission.welcome(request.from())).isFalse();
      }
      assertThatThrownBy(joined::get).hasMessageContaining("this code is for a server");
    }
  }

  @Test
  void theWitnessJoinsWithoutQuestionsAndGetsNoBmcPassword() throws Exception {
    join("carol", "10.0.0.3");
    String complete = WatchdogLevel.addTo(yaml);

    assertThat(carol.started).isTrue();
    assertThat(carol.files).containsOnlyKeys("key", "had.yaml", "cluster.yaml");
    assertThat(keys).containsEntry(new NodeName("carol"), carol.key().text());
    assertThat(new YamlReader().read("cluster.yaml", complete).error()).isEmpty();
    assertThat(complete)
        .contains(
            "carol: {links: [10.0.0.3], kind: witness}",
            "[[alice-bmc], [watchdog]]",
            "[[bob-bmc], [watchdog]]",
            "watchdog: {agent: watchdog, auto-timeout: 15s}");
    assertThat(WatchdogLevel.addTo(complete)).isEqualTo(complete);
  }

  @Test
  void aReplacementNeedsTheSameNameAndAddressButNoQuorum() throws Exception {
    join("carol", "10.0.0.3");
    join("carol", "10.0.0.3");

    assertThatThrownBy(() -> join("dave", "10.0.0.3"))
        .hasMessageContaining("already has the witness");
    assertThatThrownBy(() -> join("carol", "10.0.0.4")).hasMessageContaining("at 10.0.0.3");
    assertThat(writes).isOne();
  }

  @Test
  void aFailedJoinLeavesNothingBehind() throws Exception {
    String before = yaml;
    assertThatThrownBy(() -> join("bob", "10.0.0.3")).hasMessageContaining("name of a server");
    assertThatThrownBy(() -> join("carol", "192.168.9.3")).hasMessageContaining("first link");
    assertThat(carol.files).isEmpty();

    join("carol", "10.0.0.3").undo();
    assertThat(yaml).isEqualTo(before);
  }
}
