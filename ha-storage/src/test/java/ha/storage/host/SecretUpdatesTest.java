package ha.storage.host;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.storage.host.TestVolumes.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdStatistics;
import ha.host.schedule.CoreSnapshot;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.definition.ResyncRates;
import ha.model.secret.PairTags;
import ha.model.secret.ReplicaSecret;
import ha.storage.feature.StorageFeature;
import ha.storage.simulated.SimulatedDrbdSetup;
import ha.storage.simulated.SimulatedHost;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretUpdatesTest {
  private static final String FILE = DrbdConfigFile.path(WEB);

  private final TestLeader leader = new TestLeader(StorageFeature.JOBS);
  private Server alice = new Server(ALICE);
  private Server bob = new Server(BOB);
  private boolean migrating;

  /** A daemon's pass, or a fault. */
  private enum Event {
    PASS,
    CRASH_AFTER_THE_FILE,
    RECONNECTION,
    REBOOT
  }

  private final class Server {
    final NodeName name;
    final SimulatedHost host = new SimulatedHost();
    final StorageTools tools = new StorageTools(host);
    final DrbdDevice drbd = new DrbdDevice(tools, WEB);
    SecretUpdates updates;

    Server(NodeName name) {
      this.name = name;
      updates = daemon();
    }

    SecretUpdates daemon() {
      return new SecretUpdates(name, host, () -> migrating);
    }

    void install(Server peer) throws IOException, InterruptedException {
      SimulatedDrbdSetup.installOn(host, peer.host);
      host.write("/proc/sys/kernel/hostname", name + "\n");
      host.lvm.addGroup("ha", "/dev/sdb", 1 << 30);
      new Lvm(tools).createLogicalVolume(WEB, WEB.on(name).orElseThrow());
      drbd.createMetadata(WEB.on(name).orElseThrow());
      drbd.writeConfiguration(file -> file.withFencing(host.fenceHandler()));
      drbd.admin(DrbdAction.ADJUST);
    }

    void pass() throws InterruptedException {
      assertThat(SecretPair.update(updates, SecretPair.state(leader))).isEmpty();
    }

    void play(Event event, CoreSnapshot state) throws IOException, InterruptedException {
      switch (event) {
        case PASS -> assertThat(SecretPair.update(updates, state)).isEmpty();
        case CRASH_AFTER_THE_FILE -> {
          Runnable repair = host.answer("net-options", 1, "");
          var _ = SecretPair.update(updates, state);
          repair.run();
          updates = daemon();
        }
        case RECONNECTION -> {
          drbd.admin(DrbdAction.DISCONNECT);
          drbd.admin(DrbdAction.CONNECT);
        }
        case REBOOT -> {
          drbd.down();
          updates = daemon();
          drbd.admin(DrbdAction.ADJUST);
        }
      }
    }

    /** As the agent's monitor does. */
    void reconnectIfStandAlone() throws IOException, InterruptedException {
      if (drbd.is(state -> state.connection().equals("StandAlone"))) {
        drbd.admin(DrbdAction.CONNECT);
      }
    }

    String file() {
      return host.read(FILE).orElseThrow();
    }

    Optional<ReplicaSecret> inKernel() throws IOException, InterruptedException {
      return ReplicaSecret.in(tools.query(DrbdDriver.options("web")).text());
    }
  }

  @BeforeEach
  void runWithoutSecrets() throws IOException, InterruptedException {
    SecretPair.addVolume(leader);
    SecretPair.beginTerm(leader, ALICE, BOB);
    newServers("");
    useKeys("first");
  }

  private void newServers(String keys) throws IOException, InterruptedException {
    alice = new Server(ALICE);
    bob = new Server(BOB);
    if (!keys.isEmpty()) {
      useKeys(keys);
    }
    alice.install(bob);
    bob.install(alice);
  }

  private void useKeys(String keys) {
    alice.host.secrets = SecretPair.secrets(ALICE, keys);
    bob.host.secrets = SecretPair.secrets(BOB, keys);
  }

  private boolean isConnected() throws IOException, InterruptedException {
    return alice.drbd.is(DrbdStatistics::isConnected);
  }

  /** From no secret, as after an upgrade, and from another one, as after a new node key. */
  @ParameterizedTest
  @ValueSource(strings = {"", "former"})
  void everyOrderOfPassesAndFaultsEndsConnectedWithTheSecret(String before) throws Exception {
    CoreSnapshot state = SecretPair.state(leader);
    int choices = 2 * Event.values().length;
    int mismatches = 0;
    for (int order = 0; order < choices * choices * choices; order++) {
      newServers(before);
      useKeys("current");
      List<String> story = new ArrayList<>();
      boolean disturbed = false;
      for (int rest = order; story.size() < 3; rest /= choices) {
        Server server = rest % 2 == 0 ? alice : bob;
        Event event = Event.values()[rest % choices / 2];
        story.add(server.name + " " + event);
        server.play(event, state);
        disturbed |= event == Event.RECONNECTION || event == Event.REBOOT;
        assertThat(disturbed || isConnected()).as("%s keeps the connection", story).isTrue();
      }
      mismatches += isConnected() ? 0 : 1;
      for (Server server : List.of(alice, bob)) {
        server.play(Event.PASS, state);
      }
      alice.reconnectIfStandAlone();
      bob.reconnectIfStandAlone();

      assertThat(isConnected()).as("%s", story).isTrue();
      assertThat(List.of(alice.inKernel(), bob.inKernel(), ReplicaSecret.in(bob.file())))
          .as("%s", story)
          .containsOnly(alice.host.secrets.of(WEB));
    }
    assertThat(mismatches).isPositive();
  }

  @Test
  void replacedOrRestoredServerConnectsAndTheFormerOneDoesNot() throws Exception {
    alice.pass();
    bob.pass();
    bob.drbd.down();
    SecretPair.beginTerm(leader, ALICE);
    useKeys("second");

    alice.pass();
    bob.drbd.admin(DrbdAction.ADJUST);
    assertThat(isConnected()).isFalse();

    bob.drbd.removeConfiguration();
    new DrbdSettings(bob.host, BOB, ResyncRates.DEFAULT).updateFile(WEB, () -> true);
    bob.drbd.admin(DrbdAction.ADJUST);
    alice.reconnectIfStandAlone();
    assertThat(isConnected()).isTrue();
  }

  @Test
  void waitsForAConnectedPeerThatCannotFollow() throws Exception {
    SecretPair.beginTerm(leader, ALICE);
    alice.pass();
    SecretPair.beginTerm(leader, ALICE, BOB);
    SecretPair.beginMaintenance(leader, BOB);
    alice.pass();
    bob.pass();
    new DrbdSettings(alice.host, ALICE, new ResyncRates(7, 77)).updateFile(WEB, () -> true);

    assertThat(alice.file() + bob.file()).contains("c-min-rate 7168k").doesNotContain("secret");
  }

  @Test
  void waitsForTheEndOfAnUpgrade() throws Exception {
    PairTags tags = (_, _) -> Optional.of("0".repeat(64));
    alice.host.secrets = ReplicaSecrets.derived(ALICE, tags, () -> false);
    alice.pass();

    assertThat(alice.file()).doesNotContain("secret");
  }

  @Test
  void leavesTheKernelAloneDuringAMigrationAndThenStartsNoMorePrograms() throws Exception {
    migrating = true;
    alice.pass();
    assertThat(alice.inKernel()).isEmpty();

    migrating = false;
    alice.pass();
    assertThat(alice.inKernel()).isPresent();

    alice.host.clearCommands();
    alice.pass();
    assertThat(alice.host.commands()).isEmpty();
  }

  @Test
  void otherChangesOfTheFileKeepTheSecret() throws Exception {
    alice.pass();
    Optional<ReplicaSecret> secret = ReplicaSecret.in(alice.file());
    useKeys("second");

    new DrbdSettings(alice.host, ALICE, new ResyncRates(7, 77)).updateFile(WEB, () -> true);
    assertThat(alice.file()).contains("c-min-rate 7168k").containsOnlyOnce("shared-secret");
    alice.drbd.writeConfiguration(file -> file.withFencing("/other/had-fence-peer"));

    assertThat(ReplicaSecret.in(alice.file())).isPresent().isEqualTo(secret);
  }

  @Test
  void replicaThatGetsAPeerGetsTheCurrentSecret() throws Exception {
    alice.pass();
    SingleReplica replica = new SingleReplica(alice.drbd, WEB.on(ALICE).orElseThrow());
    alice.drbd.admin(DrbdAction.DISCONNECT);
    replica.removePeer();
    useKeys("second");
    bob.pass();

    replica.addPeer();

    assertThat(alice.inKernel()).isEqualTo(bob.host.secrets.of(WEB));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# net { shared-secret x;\n  net{cram-hmac-alg sha1; shared-secret \"a;b#\\\"\";",
        "net\r\n  {\r\n\tshared-secret  plain ;\r\n",
        "startup {"
      })
  void editedFileGetsExactlyOneSecret(String edit) throws Exception {
    alice.host.write(FILE, alice.file().replace("net {", edit));

    alice.pass();

    String statements = alice.file().replaceAll("(?m)^\\s*#.*", "");
    assertThat(statements)
        .containsOnlyOnce("shared-secret")
        .containsOnlyOnce("cram-hmac-alg")
        .containsPattern("net\\s*\\{\n    cram-hmac-alg sha256;\n    shared-secret \"had1-");
    assertThat(alice.inKernel()).isPresent();
  }

  @Test
  void eachVolumeHasItsOwnSecret() {
    assertThat(alice.host.secrets.of(TestVolumes.volume("db", 101)))
        .isPresent()
        .isNotEqualTo(alice.host.secrets.of(WEB));
  }

  @Test
  void failureIsReportedWithoutTheSecret() throws Exception {
    String secret = alice.host.secrets.of(WEB).orElseThrow().value();
    alice.host.answer(
        "net-options",
        10,
        "Command 'drbdsetup-84 net-options --shared-secret=%s' terminated\nbut got '%s'"
            .formatted(secret, secret));

    assertThat(SecretPair.update(alice.updates, SecretPair.state(leader)))
        .singleElement()
        .asString()
        .contains("web: cannot set its DRBD secret", "--shared-secret=<masked>'")
        .doesNotContain(secret.substring(5, 15));
  }
}
