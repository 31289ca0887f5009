package ha.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.json.Json;
import ha.model.yaml.YamlReader;
import ha.setup.Doubles.FakeMachine;
import ha.setup.Doubles.FakePerson;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

/** Two fake servers form a cluster over loopback, with scripted user input. */
class JoinProtocolTest {
  private final FakeMachine alice = new FakeMachine("alice", 1);
  private final FakeMachine bob = new FakeMachine("bob", 2);
  private final FakePerson atAlice =
      new FakePerson()
          .answers("Name of the cluster", "web")
          .answers("this server's BMC", "10.0.9.1")
          .answers("Password", "right")
          .answers("that moves", "10.0.0.100", "10.0.0.100/24")
          .answers("units", "nginx.service, postgresql@15-main")
          .answers("to join?", "y");
  private final FakePerson atBob =
      new FakePerson().answers("this server's BMC", "10.0.9.2").answers("Password", "right");

  private List<PreflightIssue> against = List.of();
  private boolean bobIsAway;
  private boolean runsAlone;
  private final JoinCodeOwner codeOwner = new JoinCodeOwner();
  private final SortedMap<NodeName, String> keys = new ConcurrentSkipListMap<>();
  private final ClusterYaml text =
      new ClusterYaml() {
        @Override
        public String read() {
          return definitionsText();
        }

        @Override
        public void write(YamlChange change, String why) throws SetupFailure {
          assertThat(change.before()).isEqualTo(read());
          alice.keep(new SetupFile(FirstServer.DEFINITIONS, change.after()));
        }

        @Override
        public List<PreflightIssue> against(String node) {
          return against;
        }

        @Override
        public SortedMap<NodeName, String> keys() {
          return keys;
        }

        @Override
        public void accept(String node, String key) {
          keys.put(new NodeName(node), key);
        }

        @Override
        public boolean inForce() {
          return bobIsAway || runsAlone;
        }

        @Override
        public boolean misses(String node) {
          return bobIsAway && node.equals("bob");
        }
      };

  private SetupQuestions questions() {
    return SetupQuestions.of("hactl init", atAlice);
  }

  private void prepare() throws SetupFailure {
    new FirstServer(questions(), alice, alice.facts()).prepare(FirstServer.BmcNeed.REQUIRED, true);
  }

  private static JoinListener door() throws Exception {
    return JoinListener.open(List.of(InetAddress.getLoopbackAddress()), 0, Duration.ofMinutes(5));
  }

  private CompletableFuture<Void> comes(String code) {
    return comes(code, bob, atBob);
  }

  private static CompletableFuture<Void> comes(
      String code, FakeMachine machine, FakePerson person) {
    return CompletableFuture.runAsync(() -> {
      try {
        new JoiningServer(
                SetupQuestions.of("hactl join", person),
                machine,
                machine.facts(),
                InstantSource.system())
            .join(code);
      } catch (SetupFailure e) {
        throw new CompletionException(e);
      }
    });
  }

  private boolean admits(JoinRequest guest) throws SetupFailure {
    try (guest) {
      NodeAdmission admission =
          new NodeAdmission(
              questions(),
              alice,
              alice.facts(),
              text,
              InstantSource.system(),
              JoinSettings.PLAIN,
              guest);
      codeOwner.require(guest);
      if (!admission.welcome(guest.from())) {
        return false;
      }
      codeOwner.bindTo(guest);
      admission.admit();
      return true;
    }
  }

  @Test
  void bothSidesLearnTheNodeKeys() throws Exception {
    prepare();
    keys.put(new NodeName("alice"), alice.key().text());
    try (JoinListener door = door()) {
      CompletableFuture<Void> joined = comes(door.code().toString());
      assertThat(admits(door.next().orElseThrow())).isTrue();
      joined.join();
    }
    assertThat(keys).containsEntry(new NodeName("bob"), bob.key().text());
    assertThat(bob.known.of(new NodeName("alice"))).containsExactly(alice.key());
  }

  @Test
  void theSecondServerOfARunningClusterGetsItsVoteLater() throws Exception {
    prepare();
    runsAlone = true;
    bobJoins();
    assertThat(NodeAdmission.read(text.read()).nodes().values())
        .extracting(NodeDefinition::votes)
        .containsExactly(1, 0);
    assertThat(NodeAdmission.read(new SecondVote("bob").grantedIn(text.read())).nodes().values())
        .extracting(NodeDefinition::votes)
        .containsExactly(1, 1);
  }

  @Test
  void aThirdServerIsPreparedForVmsAndBothSidesLearnWhichRulesEnd() throws Exception {
    prepare();
    bobJoins();
    assertThat(atAlice.heard).noneMatch(line -> line.contains("run alone"));
    runsAlone = true;
    alice.storesVms = true;
    FakeMachine carol = new FakeMachine("carol", 3);
    FakePerson atCarol =
        new FakePerson().answers("this server's BMC", "10.0.9.3").answers("Password", "right");

    try (JoinListener door = door()) {
      CompletableFuture<Void> joining = comes(door.code(), carol, atCarol);
      try (JoinRequest guest = door.next().orElseThrow()) {
        var admission =
            new NodeAdmission(
                questions(),
                alice,
                alice.facts(),
                text,
                InstantSource.system(),
                JoinSettings.PLAIN,
                guest);
        assertThat(admission.welcome(guest.from())).isTrue();
        assertThat(atAlice.heard.getLast()).contains("to join?");
        assertThat(atAlice.heard).anyMatch(line -> line.contains("takeover window ends"));
        admission.admit();
      }
      joining.join();
    }

    assertThat(atCarol.heard).anyMatch(line -> line.contains("two of the three must be online"));
    assertThat(carol.preparedForVms).isTrue();
    assertThat(carol.preparedAs).isEqualTo(3);
    assertThat(definitionsText()).contains("carol-bmc");
  }

  private void bobJoins() throws Exception {
    try (JoinListener door = door()) {
      CompletableFuture<Void> joining = comes(door.code());
      assertThat(admits(door.next().orElseThrow())).isTrue();
      joining.join();
    }
  }

  @Test
  void replacementAndUntestedLinksAreReported() throws Exception {
    prepare();
    bobJoins();
    assertThat(atAlice.heard).noneMatch(s -> s.contains("former") || s.contains("not tested"));
    atAlice.heard.clear();
    bobIsAway = true;
    keys.put(new NodeName("alice"), alice.key().text());

    bobJoins();

    assertThat(atAlice.heard.getFirst())
        .contains("replaces the previous bob", "the previous server's key");
    assertThat(atAlice.heard.get(1)).contains("to join?");
    String untried =
        "UNSEEN: the links were not tested, because the daemon is using the link port on alice";
    assertThat(atAlice.heard).contains(untried).noneMatch(s -> s.startsWith("well: Each link"));
    assertThat(atBob.heard).contains(untried);
  }

  @Test
  void twoServersBecomeOneCluster() throws Exception {
    prepare();
    try (JoinListener door = door()) {
      CompletableFuture<Void> joining = comes(door.code());
      assertThat(admits(door.next().orElseThrow())).isTrue();
      joining.join();
    }
    assertThat(alice.started && bob.started).isTrue();
    assertThat(bob.files)
        .containsEntry("key", "key of alice")
        .containsEntry("had.yaml", "node: bob\n");
    assertThat(bob.files.get("secrets/alice-bmc")).isEqualTo("right\n");
    assertThat(alice.files.get("secrets/bob-bmc")).isEqualTo("right\n");
    assertThat(alice.tried).containsExactly("bob at ha@10.0.9.2");
    assertThat(bob.tried).containsExactly("alice at ha@10.0.9.1");
    assertThat(bob.files.get(FirstServer.DEFINITIONS))
        .isEqualTo(alice.files.get(FirstServer.DEFINITIONS));
    Definitions made = definitions();
    assertThat(made.nodes().getOrDefault(new NodeName("bob"), made.nodes().firstEntry().getValue()))
        .extracting(NodeDefinition::links, InstanceOfAssertFactories.LIST)
        .containsExactly("10.0.0.2", "192.168.9.2");
    assertThat(made.primitives())
        .extracting(p -> p.id().value())
        .containsExactly("address", "nginx", "postgresql-15-main");
  }

  private Definitions definitions() {
    return new YamlReader().read("made", definitionsText()).definitions().orElseThrow();
  }

  private String definitionsText() {
    return alice.files.getOrDefault(FirstServer.DEFINITIONS, "");
  }

  @Test
  void aWrongPasswordIsAskedForAgainWhereItWasTyped() throws Exception {
    atBob.answers("Password", "wrong", "right");
    atAlice.answers("Password", "wrong", "right");
    prepare();
    try (JoinListener door = door()) {
      CompletableFuture<Void> joining = comes(door.code());
      assertThat(admits(door.next().orElseThrow())).isTrue();
      joining.join();
    }
    assertThat(atBob.heard).contains("REFUSES: alice reports: the password is wrong");
    assertThat(alice.files.get("secrets/bob-bmc")).isEqualTo("right\n");
    assertThat(alice.files.get("secrets/alice-bmc")).isEqualTo("right\n");
    assertThat(bob.files.get("secrets/alice-bmc")).isEqualTo("right\n");
  }

  @Test
  void redfishIsUsedWhereIpmiFails() throws Exception {
    alice.redfishOnly.put("10.0.9.2", "sha256:b0b");
    bob.redfishOnly.put("10.0.9.1", "sha256:a11ce");
    atBob.answers("Password", "wrong", "right");
    prepare();
    bobJoins();
    assertThat(atAlice.heard).anyMatch(s -> s.endsWith("certificate sha256:b0b"));
    assertThat(atBob.heard)
        .anyMatch(s -> s.endsWith("over Redfish, the password is wrong; over IPMI, no response"));
    assertThat(bob.files.get(FirstServer.DEFINITIONS))
        .isEqualTo(definitionsText())
        .contains(
            "alice-bmc: {agent: redfish", "bob-bmc: {agent: redfish", "sha256:a11ce", "sha256:b0b");

    // Replacements of bob have another certificate, or only IPMI.
    bobIsAway = true;
    alice.redfishOnly.put("10.0.9.2", "sha256:2b0b");
    bobJoins();
    assertThat(definitionsText()).contains("sha256:2b0b", "sha256:a11ce");
    alice.redfishOnly.clear();
    bobJoins();
    assertThat(definitionsText()).contains("bob-bmc: {agent: ipmi").doesNotContain("b0b");
  }

  @Test
  void redfishNeedsATrustedCertificate() throws Exception {
    alice.redfishOnly.put("10.0.9.2", "sha256:b0b");
    atAlice.answers("Trust this", "n");
    atBob.answers("this server's BMC", "10.0.9.2", "10.0.9.3");
    prepare();
    bobJoins();
    assertThat(alice.tried).containsExactly("bob at ha@10.0.9.2", "bob at ha@10.0.9.3");
    assertThat(definitionsText()).doesNotContain("redfish");
  }

  @Test
  void aBmcCheckFromAnOlderVersionMeansIpmi() {
    var trial = new JoinMessage.TryBmc("a", "ha", "p", bob.facts(), List.of(), Optional.empty());
    String old = Json.text(trial).replace(",\"redfish\":null", "");
    assertThat(old).doesNotContain("redfish");
    assertThat(Json.read(old, JoinMessage.TryBmc.class)).isEqualTo(trial);
  }

  @Test
  void twoServersDoNotShareAController() throws Exception {
    atBob.answers("this server's BMC", "10.0.9.1", "10.0.9.2");
    prepare();
    try (JoinListener door = door()) {
      CompletableFuture<Void> joining = comes(door.code());
      assertThat(admits(door.next().orElseThrow())).isTrue();
      joining.join();
    }
    String refusal = "10.0.9.1 is already set as the BMC of alice; bob needs its own BMC address";
    assertThat(atAlice.heard).contains("REFUSES: " + refusal);
    assertThat(atBob.heard).contains("REFUSES: alice reports: " + refusal);
    assertThat(alice.tried).containsExactly("bob at ha@10.0.9.2");
  }

  @Test
  void joiningOnTheServerThatCreatedTheCodeIsRefusedBeforeAnyPrompt() throws Exception {
    prepare();
    atAlice.asked.clear();
    FakePerson mistaken = new FakePerson();
    try (JoinListener door = door()) {
      CompletableFuture<Void> joining = comes(door.code(), alice, mistaken);
      assertThat(admits(door.next().orElseThrow())).isFalse();
      assertThatThrownBy(joining::join)
          .hasMessageContaining("this is the server that created the code");
    }
    assertThat(mistaken.asked).isEmpty();
    assertThat(atAlice.asked).isEmpty();
  }

  @Test
  void existingMemberIsRefusedBeforeAnyPrompt() throws Exception {
    prepare();
    against =
        List.of(
            new PreflightIssue(
                Optional.of(SetupCode.ALREADY_A_NODE.code()),
                PreflightIssue.Severity.REFUSES,
                "bob is already a member",
                ""));
    try (JoinListener door = door()) {
      CompletableFuture<Void> joining = comes(door.code());
      assertThat(admits(door.next().orElseThrow())).isFalse();
      assertThatThrownBy(joining::join).hasMessageContaining("bob is already a member");
    }
    assertThat(atBob.asked).isEmpty();
  }

  @Test
  void declinedJoinTransfersNoFiles() throws Exception {
    atAlice.answers("to join?", "n");
    prepare();
    try (JoinListener door = door()) {
      CompletableFuture<Void> joining = comes(door.code());
      assertThat(admits(door.next().orElseThrow())).isFalse();
      assertThatThrownBy(joining::join).hasMessageContaining("alice refused to add this server");
    }
    assertThat(bob.files).isEmpty();
    assertThat(alice.files).doesNotContainKey("secrets/bob-bmc");
  }

  @Test
  void interruptedJoinContinuesWithTheSameCode() throws Exception {
    prepare();
    try (JoinListener door = door()) {
      bob.loses = true;
      CompletableFuture<Void> broken = comes(door.code());
      JoinRequest first = door.next().orElseThrow();
      assertThatThrownBy(() -> admits(first)).hasMessageContaining("lost");
      assertThatThrownBy(broken::join).hasMessageContaining("the power went");

      CompletableFuture<Void> joining = comes(door.code());
      assertThat(admits(door.next().orElseThrow())).isTrue();
      joining.join();
    }
    assertThat(definitions().nodes()).hasSize(2);
  }

  @Test
  void asksAgainIfAnAnswerDoesNotFitThisServer() throws Exception {
    atAlice
        .answers("that moves", "10.0.1.100/24", "10.0.0.100/24")
        .answers("units", "ngnix", "nginx");
    prepare();
    assertThat(atAlice.heard)
        .contains(
            "REFUSES: no interface of this server is in the network of 10.0.1.100;"
                + " it has 10.0.0.1/24, 192.168.9.1/24",
            "REFUSES: there is no systemd unit 'ngnix' on this server");
    assertThat(definitionsText()).contains("address: 10.0.0.100, prefix: 24", "systemd:nginx}");
  }

  @Test
  void formerAnswersAreProposedAgain() throws Exception {
    prepare();
    String before = definitionsText();
    FakePerson presses = new FakePerson();
    new FirstServer(SetupQuestions.of("hactl init", presses), alice, alice.facts())
        .prepare(FirstServer.BmcNeed.REQUIRED, true);
    assertThat(presses.asked)
        .containsExactly(
            "Name of the cluster [web]: ",
            "This server's addresses for the cluster, one for each network"
                + " [10.0.0.1, 192.168.9.1]: ",
            "Address of this server's BMC [10.0.9.1]: ",
            "Account on that BMC; privilege operator is enough [ha]: ",
            "Password of ha [as before] (input is hidden): ",
            "Virtual IP address that moves with the service (-: none) [10.0.0.100]: ",
            "Systemd units to keep running, separated by commas (-: none)"
                + " [nginx, postgresql@15-main]: ");
    assertThat(definitionsText()).isEqualTo(before);
    assertThat(alice.files.get("secrets/alice-bmc")).isEqualTo("right\n");
  }

  @Test
  void aFormerAnswerIsCorrectedAndTheRestOfTheFileStays() throws Exception {
    prepare();
    alice.files.put(FirstServer.DEFINITIONS, "# mine\n" + definitionsText());
    atAlice
        .answers("Name of the cluster", "shop")
        .answers("addresses for the cluster", "10.0.0.1")
        .answers("this server's BMC", "10.0.9.7")
        .answers("that moves", "-")
        .answers("units", "apache2");
    prepare();
    assertThat(definitionsText())
        .startsWith("# mine\n")
        .contains("name: shop", "links: [10.0.0.1]", "address: 10.0.9.7")
        .endsWith("\nresources:\n  apache2: {agent: systemd:apache2}\n");
    atAlice.answers("units", "-");
    prepare();
    assertThat(definitions().resources()).isEmpty();
    atAlice.answers("units", "nginx");
    prepare();
    assertThat(definitions().primitives()).hasSize(1);
  }

  /** Bob receives the BMC password of alice, and then fails to log in with it. */
  private void bobFailsHalfway(JoinListener door) throws Exception {
    bob.rightPassword = "other";
    atAlice.answers("Run the check again?", "n");
    bobIsAway = true;
    CompletableFuture<Void> broken = comes(door.code());
    JoinRequest applicant = door.next().orElseThrow();
    assertThatThrownBy(() -> admits(applicant)).isInstanceOf(SetupFailure.class);
    assertThatThrownBy(broken::join).hasCauseInstanceOf(SetupFailure.class);
    assertThat(bob.tried).isNotEmpty();
  }

  @Test
  void aFailedJoinLeavesNoSecretBehind() throws Exception {
    prepare();
    try (JoinListener door = door()) {
      bobFailsHalfway(door);
    }
    assertThat(bob.files).isEmpty();
    assertThat(atBob.heard).anyMatch(line -> line.contains("passwords and keys were removed"));
  }

  @Test
  void afterAFailedJoinTheCodeAdmitsNoOtherServer() throws Exception {
    prepare();
    FakeMachine carol = new FakeMachine("carol", 3);
    try (JoinListener door = door()) {
      bobFailsHalfway(door);
      CompletableFuture<Void> other = comes(door.code(), carol, new FakePerson());
      JoinRequest applicant = door.next().orElseThrow();

      assertThatThrownBy(() -> admits(applicant)).hasMessageContaining("reserved for bob at");
      assertThatThrownBy(other::join).hasMessageContaining("already used this code");
    }
    assertThat(carol.files).isEmpty();
  }
}
