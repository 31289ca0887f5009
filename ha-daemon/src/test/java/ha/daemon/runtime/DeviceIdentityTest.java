package ha.daemon.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.api.FenceIdentity.Proof;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.identity.DeviceFault.Kind;
import ha.core.identity.LevelEvidence;
import ha.core.identity.LevelEvidence.Trust;
import ha.core.identity.PowerLevel;
import ha.core.identity.SharedEvidence;
import ha.daemon.blackbox.BlackBox;
import ha.daemon.runtime.config.ConfigLoader;
import ha.daemon.runtime.fence.FenceAdapter;
import ha.daemon.runtime.fence.MemberRole;
import ha.fencing.ipmi.MachineUuid;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.fencing.redfish.sim.SimulatedRedfish;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Position;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a node fences with a BMC that may belong to another server. BMCs are on loopback. */
class DeviceIdentityTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");
  private static final Incarnation LIFE = new Incarnation(7);
  private static final Duration AMPLE = Duration.ofMinutes(1);

  private final ServerWithBmc alice = new ServerWithBmc("a1");
  private final ServerWithBmc bob = new ServerWithBmc("b2");
  private final ServerWithBmc spare = new ServerWithBmc("c3");
  private final List<Member> members = new ArrayList<>();
  private volatile ClusterRecord record = ClusterRecord.EMPTY;
  private volatile boolean connected = true;
  private volatile boolean shares = true;
  @TempDir private Path root;

  /** The fencing part of one daemon. */
  private final class Member implements AutoCloseable {
    final FenceAdapter edge;
    final BlackBox box;
    final List<CoreEvent> told = new CopyOnWriteArrayList<>();
    final BlockingQueue<FenceProgress> progress = new LinkedBlockingQueue<>();
    volatile Definitions definitions;
    volatile boolean leads;
    long ticks;
    long request;

    Member(NodeName name, Definitions first, Optional<MachineUuid> uuid, String boot)
        throws IOException {
      Path state = Files.createDirectories(root.resolve(name.value()));
      definitions = first;
      box = BlackBox.open(state, LIFE, InstantSource.system(), boot, AMPLE);
      box.recordAlive(LIFE);
      edge = new FenceAdapter(root, name, LIFE, uuid, this::post);
      edge.persistIn(state, box);
      edge.setPeerProbe(DeviceIdentityTest.this::isOnline);
      edge.configure(first);
      members.add(this);
    }

    private void post(CoreEvent event) {
      switch (event) {
        case CoreEvent.AttributeOrdered e -> set(e.node(), e.attribute(), e.value());
        case CoreEvent.FenceProgressed e -> progress.add(e.progress());
        case CoreEvent e -> told.add(e);
      }
    }

    void tick() {
      edge.observe(
          () -> new MemberRole(record, Optional.of(definitions), connected, leads),
          () -> isOnline(BOB) ? Set.of(BOB) : Set.of(),
          new MonoTime(Duration.ofSeconds(++ticks).toNanos()));
    }

    void apply(Definitions next) {
      definitions = next;
      commit(new LedgerEntry.DefinitionsApplied(Instant.EPOCH, "", "root@alice", "test"));
      edge.configure(next);
    }

    void until(Callable<Boolean> condition) {
      await()
          .atMost(AMPLE)
          .pollInSameThread()
          .until(() -> {
            tick();
            return condition.call();
          });
    }

    void untilChecked(String text) {
      until(() -> told.toString().contains(text));
    }

    Optional<LevelEvidence> shared(NodeName node) {
      return new SharedEvidence(record).of(PowerLevel.of(definitions, node).getFirst());
    }

    void untilShared(NodeName node, Predicate<LevelEvidence> condition) {
      until(() -> shared(node).filter(condition).isPresent());
    }

    void beginFence(NodeName node) {
      tick();
      progress.clear();
      edge.fence(CoreEffect.Fence.now(++request, node, LIFE, FenceMode.OFF, "test"));
    }

    FenceProgress fence(NodeName node) {
      beginFence(node);
      until(() -> !progress.isEmpty());
      return progress.remove();
    }

    @Override
    public void close() {
      members.remove(this);
      edge.abort(new CoreEffect.AbortFence(request, "the test has ended"));
      edge.close();
      box.close();
    }
  }

  @BeforeEach
  void begin() throws IOException {
    PrivateFiles.replace(root.resolve("password"), "secret");
    commit(
        new LedgerEntry.TermBegan(
            Instant.EPOCH, Term.NONE, ALICE, new TreeMap<>(Map.of(ALICE, LIFE, BOB, LIFE))));
  }

  @AfterEach
  void end() {
    List.copyOf(members).forEach(Member::close);
    List.of(alice, bob, spare).forEach(server -> server.bmc.close());
  }

  private boolean isOnline(NodeName node) {
    return connected && (node.equals(ALICE) ? alice : bob).power.isOn();
  }

  private synchronized void commit(LedgerEntry entry) {
    record = record.apply(new Position(Term.NONE, record.position().index() + 1), entry);
  }

  private void set(NodeName node, String name, Optional<String> value) {
    if (shares) {
      commit(new LedgerEntry.AttributeChanged(Instant.EPOCH, node, name, value, "agent"));
    }
  }

  private static Definitions config(ServerWithBmc ofAlice, ServerWithBmc ofBob) {
    return config(ofAlice, ofBob, "");
  }

  private static Definitions config(ServerWithBmc ofAlice, ServerWithBmc ofBob, String more) {
    String yaml =
        """
        cluster: {name: test}
        nodes:
          alice: {links: [127.0.0.1], fence: [alice-bmc]}
          bob: {links: [127.0.0.2], fence: [bob-bmc]}
          carol: {links: [127.0.0.3], fence: []}
        fence-devices:
          alice-bmc: {agent: ipmi, address: 127.0.0.1, port: %d, user: ha, password-file: password}
          bob-bmc: {agent: ipmi, address: 127.0.0.1, port: %d, user: ha, password-file: password%s}
        """
            .formatted(ofAlice.bmc.port(), ofBob.bmc.port(), more);
    return ConfigLoader.recorded(yaml).orElseThrow();
  }

  private Member start(NodeName name, Definitions definitions) throws IOException {
    return new Member(name, definitions, Optional.empty(), "first boot");
  }

  private static void assertRefused(FenceProgress progress, String why) {
    assertThat(progress)
        .isInstanceOfSatisfying(
            FenceProgress.Failed.class,
            failed -> assertThat(failed.cause()).contains(why, "hactl fence confirm"));
  }

  private static void assertConfirmed(FenceProgress progress) {
    assertThat(progress).isInstanceOf(FenceProgress.OffConfirmed.class);
  }

  @Test
  void aDeviceThatWasChangedWhileItsNodeWasLostConfirmsNothingEvenAfterARestart()
      throws IOException {
    connected = false;
    spare.power.powerOff();
    Member member = start(ALICE, config(alice, bob));
    member.apply(config(alice, spare));
    assertRefused(member.fence(BOB), "never reported 'power on' while bob was online");

    member.close();
    assertRefused(start(ALICE, config(alice, spare)).fence(BOB), "never reported 'power on");
    assertThat(spare.powerOffs).hasValue(0);
  }

  @Test
  void aChangedDeviceThatWasSeenOnWorksAfterAPowerCutWithoutALeader() throws IOException {
    shares = false;
    connected = false;
    spare.power.powerOff();
    Member member = start(ALICE, config(alice, spare));
    member.untilChecked("ALREADY_OFF");
    connected = true;
    member.apply(config(alice, bob));
    member.untilChecked("ON_CONFIRMED");
    member.close();
    bob.power.powerOff();
    connected = false;

    assertConfirmed(start(ALICE, config(alice, bob)).fence(BOB));
    assertThat(record.attributes()).isEmpty();
  }

  @Test
  void aReplacedServerDoesNotInheritTheProofOfTheOldOne() throws IOException {
    Definitions definitions = config(alice, bob);
    String level = SharedEvidence.attribute(PowerLevel.of(definitions, BOB).getFirst());
    set(BOB, level, Optional.of(Json.text(LevelEvidence.ASSUMED.tested())));
    set(BOB, SharedEvidence.UUID, Optional.of("0123456789abcdef".repeat(2)));

    Member replaced =
        new Member(BOB, definitions, MachineUuid.of("13579bdf02468ace".repeat(2)), "first boot");

    replaced.untilShared(BOB, evidence -> evidence.trust() == LevelEvidence.Trust.SEEN_ON);
  }

  @Test
  void theFirstConfigurationCanFenceBeforeAnyCheck() throws IOException {
    bob.power.powerOff();
    Member member = start(ALICE, config(alice, bob));
    member.apply(config(alice, bob, ", timeout: 30s"));
    assertConfirmed(member.fence(BOB));
  }

  @Test
  void aWrongDeviceOfTheFirstConfigurationIsRefusedAsSoonAsItsNodeIsHeard() throws IOException {
    connected = false;
    spare.power.powerOff();
    Member member = start(ALICE, config(alice, spare));
    member.untilChecked("ALREADY_OFF");
    connected = true;
    member.untilShared(BOB, evidence -> evidence.has(Kind.READS_OFF));
    member.close();
    connected = false;

    assertRefused(start(ALICE, config(alice, spare)).fence(BOB), "but bob is online");
  }

  @Test
  void aMemberUsesTheEvidenceOfAnotherMember() throws IOException {
    Member first = start(ALICE, config(alice, bob));
    first.untilShared(BOB, evidence -> evidence.trust() == Trust.SEEN_ON);
    bob.power.powerOff();
    Member other = start(CAROL, config(alice, spare));
    other.apply(config(alice, bob));

    assertConfirmed(other.fence(BOB));
  }

  @Test
  void theGuidOfTheFencingNodeIsRefused() throws IOException {
    Member member = new Member(ALICE, config(bob, alice), MachineUuid.of(alice.uuid), "");
    member.untilChecked("reports the system GUID of alice");

    assertRefused(member.fence(BOB), "reports the system GUID of alice");
    assertThat(alice.powerOffs).hasValue(0);
  }

  @Test
  void theGuidOfAThirdNodeIsRefusedAndTheNodesOwnIsProof() throws IOException {
    set(BOB, SharedEvidence.UUID, Optional.of(bob.uuid));
    set(CAROL, SharedEvidence.UUID, Optional.of(spare.uuid));
    Member member = start(ALICE, config(alice, spare));
    member.untilShared(BOB, evidence -> evidence.has(Kind.OTHER_GUID));

    member.apply(config(alice, bob));
    member.untilShared(BOB, evidence -> evidence.identity().proof() == Proof.GUID);
  }

  @Test
  void aUuidThatTwoNodesShareIsNeitherProofNorFault() throws IOException {
    set(BOB, SharedEvidence.UUID, Optional.of(bob.uuid));
    Member member = new Member(ALICE, config(alice, spare), MachineUuid.of(bob.uuid), "");
    member.tick();
    member.apply(config(alice, bob));

    member.untilShared(BOB, evidence -> evidence.trust() != Trust.NEW);
    assertThat(member.shared(BOB).orElseThrow().trust()).isEqualTo(Trust.SEEN_ON);
    assertThat(member.shared(BOB).orElseThrow().fault()).isEmpty();
  }

  @Test
  void aRealFenceOfAnOnlineNodeIsProof() throws IOException {
    Member member = start(ALICE, config(alice, bob));
    member.leads = true;

    assertConfirmed(member.fence(BOB));
    member.untilShared(BOB, evidence -> evidence.identity().proof() == Proof.REAL_FENCE);
  }

  @Test
  void aRealTestOfTheLeaderIsProofToo() throws IOException {
    requestFenceOfBob();
    Member follower = start(ALICE, config(alice, bob));

    assertConfirmed(follower.fence(BOB));
    follower.untilShared(BOB, evidence -> evidence.identity().proof() == Proof.REAL_FENCE);
  }

  @Test
  void everyRealFenceMeasuresTheLatency() throws IOException {
    Duration latency = Duration.ofMillis(400);
    bob.bmc.faults(BmcFaults.of(faults -> faults.powerDropDelay = latency));
    Member member = start(ALICE, config(alice, bob));

    assertConfirmed(member.fence(BOB));

    member.untilShared(BOB, evidence -> evidence.latency().isPresent());
    assertThat(member.shared(BOB).flatMap(LevelEvidence::latency).orElseThrow())
        .isGreaterThanOrEqualTo(latency);
  }

  @Test
  void aFenceOfALostNodeIsNoProof() throws IOException {
    connected = false;
    Member member = start(ALICE, config(alice, bob));
    assertConfirmed(member.fence(BOB));
    bob.power.powerOn();
    connected = true;

    member.untilShared(BOB, evidence -> evidence.trust() == Trust.SEEN_ON);
  }

  @Test
  void aDeviceThatPowersOffAnotherServerConfirmsNothingAndRestoresThePower() throws IOException {
    Member member = start(ALICE, config(alice, spare));
    member.leads = true;
    member.beginFence(BOB);

    member.untilShared(BOB, evidence -> evidence.has(Kind.MISSED_NODE));
    member.until(spare.power::isOn);
    assertThat(member.progress).noneMatch(FenceProgress.OffConfirmed.class::isInstance);
    assertThat(spare.powerOffs).hasValue(1);
  }

  @Test
  void afterARealTestWithSwappedDevicesTheSurvivorDoesNotPowerItselfOff() throws IOException {
    requestFenceOfBob();
    alice.power.powerOff();
    Member survivor = start(BOB, config(bob, alice));
    survivor.beginFence(ALICE);

    survivor.untilChecked("an attempt to fence bob powered off alice instead");
    assertThat(bob.powerOffs).hasValue(0);
  }

  @Test
  void aSurvivorThatCannotReadItsOwnDeviceDuringATestDoesNotFence() throws IOException {
    requestFenceOfBob();
    alice.power.powerOff();
    Member survivor = start(BOB, config(bob, alice, ", kg-file: missing"));
    survivor.beginFence(ALICE);

    survivor.untilChecked("alice was lost while bob was about to be fenced");
    assertThat(bob.powerOffs).hasValue(0);
  }

  private void requestFenceOfBob() {
    OperatorOverride wanted =
        new OperatorOverride.FenceWanted(
            BOB, Optional.of(LIFE), FenceMode.REBOOT, Optional.empty());
    commit(new LedgerEntry.OverrideSet(Instant.EPOCH, wanted, "root@alice", "test"));
  }

  @Test
  void withSwappedDevicesACrashOfThePeerDoesNotPowerOffTheSurvivor() throws IOException {
    Member survivor = start(BOB, config(bob, alice));
    survivor.until(survivor.edge.swaps()::isArmed);
    alice.power.powerOff();
    survivor.beginFence(ALICE);

    survivor.untilChecked(
        "the fence device of bob reports that the power is off, although bob is running");
    assertThat(bob.powerOffs).hasValue(0);
  }

  /** Restarts alice with the black box as it was at the moment of the power-off. */
  private Member rebootedDuringFence(Definitions definitions, ServerWithBmc target)
      throws IOException {
    Member member = start(ALICE, definitions);
    member.untilShared(BOB, evidence -> evidence.trust() == Trust.SEEN_ON);
    Path box = root.resolve("alice/black-box");
    List<byte[]> atPowerOff = new CopyOnWriteArrayList<>();
    target.atPowerOff = () -> atPowerOff.add(onceRecorded(box));
    member.fence(BOB);
    member.close();
    target.atPowerOff = () -> {};
    Files.write(box, atPowerOff.getFirst());
    target.power.powerOn();
    return new Member(ALICE, definitions, Optional.empty(), "second boot");
  }

  private static byte[] onceRecorded(Path box) {
    try {
      await()
          .atMost(AMPLE)
          .until(() -> new String(Files.readAllBytes(box), UTF_8).contains("POWER_OFF_BEGINS"));
      return Files.readAllBytes(box);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aNodeThatDiedOfItsOwnPowerOffAvoidsTheDeviceAlsoAfterFurtherRestarts() throws IOException {
    Member member = rebootedDuringFence(config(bob, alice), alice);
    assertRefused(member.fence(BOB), "bob-bmc is probably the BMC of alice");
    member.close();

    Member again = start(ALICE, config(bob, alice));
    assertRefused(again.fence(BOB), "hactl fence clear bob");
    again.apply(config(alice, bob));
    again.untilShared(BOB, evidence -> evidence.trust() == Trust.SEEN_ON);
    assertConfirmed(again.fence(BOB));
  }

  @Test
  void aNodeThatOnlyLostPowerDuringAFenceGetsItsDeviceBack() throws IOException {
    Member member = rebootedDuringFence(config(alice, bob), bob);
    member.untilShared(BOB, evidence -> evidence.has(Kind.STOPPED_SENDER));

    String how = "alice " + ClusterRecord.FenceFact.OFF_BEFORE;
    commit(new LedgerEntry.FenceConfirmed(Instant.EPOCH, ALICE, LIFE, "alice-bmc", "cluster", how));

    member.untilShared(BOB, evidence -> evidence.fault().isEmpty());
    assertConfirmed(member.fence(BOB));
  }

  @Test
  void aRedfishUuidIsProofThatOutlastsTheCertificate() throws IOException {
    try (SimulatedRedfish bmc = new SimulatedRedfish(bob, "secret")) {
      bmc.behavior.uuid = bob.uuid;
      set(BOB, SharedEvidence.UUID, Optional.of(bob.uuid));
      Member member = start(ALICE, ServerWithBmc.redfishConfig(bmc));
      member.untilShared(BOB, evidence -> evidence.identity().proof() == Proof.GUID);
      connected = false;
      bmc.renewCertificate();
      assertThat(PowerLevel.all(ServerWithBmc.redfishConfig(bmc)))
          .isEqualTo(PowerLevel.all(member.definitions));
      member.apply(ServerWithBmc.redfishConfig(bmc));
      assertConfirmed(member.fence(BOB));
    }
  }
}
