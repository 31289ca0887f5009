package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages;
import ha.api.job.VolumeRequest;
import ha.core.call.ApiCall;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.Build;
import ha.membership.agreement.Unsafe;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobPlan.JobKind;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.snapshot.Standing;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.fault.Operators;
import ha.simulation.oracle.Oracle;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.MachinePower;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.World;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cases of Resume.tla. The VM web begins on the server {@code active}, and db on the other. */
@Slow
final class ResumeBeforeFenceTest {
  private static final ResourceId WEB = new ResourceId("web");

  /** Enough for DRBD to notice the loss, and far less than the wait for a watchdog. */
  private static final int RESUMED_SECONDS = 10;

  @ParameterizedTest
  @CsvSource({"WITNESS, true", "WITNESS, false", "WITNESS_WITHOUT_BMCS, true"})
  void onlyTheLostServersVmWaitsForTheFence(AddedDevice added, boolean ofLeader) {
    try (ServerPair pair = pair(added)) {
      Machine lost = ofLeader ? pair.leader() : pair.peerOf(pair.leader());
      Machine survivor = pair.peerOf(lost);
      pair.loseMains(lost);
      pair.pass(RESUMED_SECONDS);
      assertThat(record(survivor).node(lost.name()).standing()).isEqualTo(Standing.LOST);
      assertThat(pair.writers(vmOf(pair, survivor))).containsExactly(survivor);
      pair.pass(24);
      assertThat(pair.writers(vmOf(pair, lost))).isEmpty();
      pair.pass(25);
      assertThat(pair.writers(vmOf(pair, lost))).containsExactly(survivor);
      assertThat(pair.stoppedVms).containsExactly(vmOf(pair, lost));
    }
  }

  @Test
  void aLostServerThatStillRunsWritesNothingAndRejoins() {
    try (ServerPair pair = pair(AddedDevice.WITNESS)) {
      isolate(pair, pair.idle);
      pair.pass(RESUMED_SECONDS);
      assertThat(pair.writers("web")).containsExactly(pair.active);
      assertThat(pair.idle.isPowered()).isTrue();
      assertThat(pair.writers("db")).isEmpty();
      pair.repairNetwork();
      pair.awaitHealth();
      pair.pass(5);
      assertThat(pair.stoppedVms).doesNotContain("web");
      assertThat(pair.replica(pair.idle).isInSync()).isTrue();
    }
  }

  /** The later steps end the migration's record when the target is lost. */
  @ParameterizedTest(name = "at {0}, the source is lost: {1}")
  @CsvSource({
    "promote web-disk, false",
    "migrate_to web, false",
    "migrate_from web, false",
    "demote web-disk, false",
    "migrate_to web, true",
    "stop web, true"
  })
  void aMigratingVolumeWaitsForTheFence(String step, boolean losesSource) {
    try (ServerPair pair = pair(AddedDevice.WITNESS)) {
      Machine lost = losesSource ? pair.active : pair.idle;
      AtomicBoolean reached = trap(pair, step, () -> isolate(pair, lost));
      pair.send(
          pair.active,
          new Order.MigrateOrder(WEB, Optional.of(pair.idle.name()), Optional.empty(), ""));
      await(pair.pacer, reached::get);
      pair.pass(RESUMED_SECONDS);
      assertThat(pair.servers()).allMatch(server -> pair.replica(server).read().isEmpty());
      assertThat(pair.writers("db")).hasSize(losesSource ? 1 : 0);
      pair.pass(70);
      assertThat(pair.writers("web")).containsExactly(pair.peerOf(lost));
    }
  }

  @Test
  void aReturnDelaysOnlyTheVmThatIsMigrating() {
    try (ServerPair pair = pair(AddedDevice.WITNESS)) {
      pair.order(pair.idle, new Order.StandbyOrder(pair.active.name(), true, Optional.empty(), ""));
      pair.pass(40);
      AtomicBoolean reached = trap(pair, "migrate_to web", () -> pair.loseMains(pair.active));
      pair.order(
          pair.idle, new Order.StandbyOrder(pair.active.name(), false, Optional.empty(), ""));
      await(pair.pacer, reached::get);
      assertThat(record(pair.idle).activeJobs())
          .anyMatch(job -> job.plan().kind() == JobKind.RETURN_VMS);
      pair.pass(RESUMED_SECONDS);
      assertThat(pair.writers("db")).containsExactly(pair.idle);
      assertThat(pair.writers("web")).isEmpty();
      pair.pass(60);
      assertThat(pair.writers("web")).containsExactly(pair.idle);
    }
  }

  @Test
  void theOtherServerFindsTheMarkAfterTheSurvivorHasDied() {
    try (ServerPair pair = pair(AddedDevice.WITNESS)) {
      isolate(pair, pair.idle);
      pair.pass(RESUMED_SECONDS);
      assertThat(pair.writers("web")).containsExactly(pair.active);
      pair.active.breakDown();
      pair.repairNetwork();
      pair.pass(90);
      assertThat(record(pair.idle).node(pair.active.name()).standing()).isEqualTo(Standing.FENCED);
      assertThat(pair.writers("web")).isEmpty();
      pair.boot(pair.active);
      pair.awaitHealth();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWitnessWithAnOldLogLetsNoStaleReplicaStart(boolean sound) {
    Variant variant =
        sound ? Variant.SOUND : Variant.named(Unsafe.TRUST_RESTARTED_WITNESS.name()).orElseThrow();
    try (var pair =
        new TwoServers(AddedDevice.WITNESS, "", List.of(VolumeWorkload.VM), 1, variant, false)) {
      Machine survivor = pair.writers().getFirst();
      Machine other = pair.peerOf(survivor);
      var oldDisk = pair.witness().backup();
      // A copy with every entry that the other server knows is a documented limit.
      survivor
          .daemon()
          .orElseThrow()
          .deliver(new CoreEvent.AttributeSet("later", Optional.of("entry")));
      pair.pass(5);
      isolate(pair, other);
      pair.pass(RESUMED_SECONDS);
      assertThat(pair.writers()).containsExactly(survivor);

      survivor.breakDown();
      pair.witness().powerOff("lost");
      pair.witness().restore(oldDisk);
      pair.witness().powerOn();
      pair.repairNetwork();
      pair.pass(60);
      if (sound) {
        assertThat(record(other).node(survivor.name()).standing()).isEqualTo(Standing.FENCED);
        assertThat(pair.writers()).isEmpty();
        pair.boot(survivor);
        pair.pass(90);
        assertThat(pair.writers()).hasSize(1);
        assertThat(pair.pacer.verdict().violation()).isEmpty();
      } else {
        assertThat(pair.pacer.verdict().violation().orElseThrow().rule()).isEqualTo("S15");
      }
    }
  }

  /** The detection, the BMC's 2 s and the watchdog's 36 s. The second turn adds the fence delay. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void withANasTheWritesWaitForTheWatchdog(boolean hasFirstTurn) {
    try (var pair =
        new ServerPair(
            AddedDevice.FENCE_DISK, 1, "", VolumeWorkload.VM, VolumeWorkload.SECOND_VM)) {
      Machine survivor = pair.world.machine(hasFirstTurn ? 0 : 1);
      pair.pass(5);
      pair.loseMains(pair.peerOf(survivor));
      Duration began = pair.world.timeline().now();
      await(pair.pacer, () -> !pair.writers(vmOf(pair, survivor)).isEmpty());
      Duration pause = pair.world.timeline().now().minus(began).minusSeconds(hasFirstTurn ? 0 : 15);
      assertThat(pause).isBetween(Duration.ofSeconds(37), Duration.ofSeconds(40));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {Build.OLDEST, Build.NEWEST})
  void aThirdServerHelpsInTheNewFormat(int format) {
    try (var three = new ThreeServers(format)) {
      three.loseMains(three.replica(false).machine());
      three.pacer.advance(Duration.ofSeconds(RESUMED_SECONDS));
      assertThat(three.replica(true).replica().read().isPresent())
          .isEqualTo(format == Build.NEWEST);
      three.assertWritesAfterTheFence();
    }
  }

  @Test
  void theOldServerOfAMovingReplicaIsLost() {
    try (var three = new ThreeServers(Build.NEWEST)) {
      Machine kept = three.replica(true).machine();
      Machine old = three.replica(false).machine();
      Machine next = three.world.machine(3 - kept.index() - old.index());
      three.submit(
          VolumeRequest.ChangeVm.of(
              WEB, Map.of("storage.nodes", kept.name() + "," + next.name()), List.of()));
      await(three.pacer, () -> record(kept).jobs().getLast().isAt(JobAction.RELEASE_REPLICA));
      three.loseMains(old);
      three.pacer.advance(Duration.ofSeconds(RESUMED_SECONDS));
      assertThat(three.replica(true).replica().read()).isPresent();
      assertThat(record(kept).outdatedReplicas(VolumeWorkload.VM.volume())).containsKey(old.name());
      three.assertWritesAfterTheFence();
    }
  }

  /** Three servers with BMCs and watchdogs. Two of them have the volume of web. */
  private static final class ThreeServers implements AutoCloseable {
    final World world;
    final Pacer pacer;

    ThreeServers(int format) {
      Blueprint witness = AddedDevice.WITNESS.cluster("");
      String yaml =
          witness
              .yaml()
              .replace(
                  "[10.0.0.3], kind: witness",
                  "[10.0.0.3, 10.0.1.3], fence: [watchdog], utilization: {memory: 8192}");
      List<VolumeWorkload> vms = List.of(VolumeWorkload.VM);
      Blueprint cluster =
          VolumeWorkload.emptied(Blueprint.of(yaml, List.of(), witness.hardware()), vms);
      Dice dice = new Dice(1);
      List<Oracle> oracle = new ArrayList<>();
      world =
          new World(
              new World.Setup(cluster, Set.of(), Set.of(), false),
              dice.split(),
              made -> {
                oracle.add(new Oracle(made));
                return oracle.getFirst();
              });
      pacer = new Pacer(world.timeline(), oracle.getFirst().verdict());
      world.installFormat(format);
      world.speedUpJobs();
      world.machines().forEach(Machine::powerOn);
      pacer.require(Simulation.LIVENESS, "the boot", new ServiceCheck(world)::whyNotWell);
      pacer.advance(Duration.ofSeconds(3));
      new VolumeRun(world, pacer, new Operators(world, dice.split()), vms, dice.split()).create();
      pacer.advance(Duration.ofSeconds(5));
    }

    void submit(VolumeRequest request) {
      Machine at = replica(true).machine();
      var groups =
          List.of(
              new HostInventory.VolumeGroup(
                  "ha", 50L << 30, 4 << 20, true, false, new TreeMap<>()));
      var submission =
          new JobMessages.JobSubmission(
              new JobMessages.JobRequest(request, false, ""),
              world.machines().stream()
                  .map(one ->
                      VolumeWorkload.inventory(one.name(), "10.0.1." + (one.index() + 1), groups))
                  .toList(),
              new TreeMap<>());
      at.daemon()
          .orElseThrow()
          .call(
              ApiCall.to(Endpoints.SUBMIT_JOB, Json.text(submission), "root@" + at),
              reply -> assertThat(reply.succeeded()).as(reply.body()).isTrue());
    }

    ReplicaServer replica(boolean inUse) {
      return world.volumes().getFirst().servers().stream()
          .filter(server -> server.isOpen() == inUse)
          .findFirst()
          .orElseThrow();
    }

    void loseMains(Machine server) {
      server.breakDown();
      server.bmc().fail(MachinePower.Fault.DEAD, Long.MAX_VALUE);
    }

    void assertWritesAfterTheFence() {
      pacer.advance(Duration.ofSeconds(50));
      assertThat(replica(true).replica().read()).isPresent();
      assertThat(pacer.verdict().violation()).isEmpty();
    }

    @Override
    public void close() {
      world.close();
    }
  }

  private static ServerPair pair(AddedDevice added) {
    ServerPair pair = new ServerPair(added, 1, "", VolumeWorkload.VM, VolumeWorkload.SECOND_VM);
    assertThat(pair.writers("db")).containsExactly(pair.idle);
    return pair;
  }

  private static String vmOf(ServerPair pair, Machine server) {
    return server == pair.active ? "web" : "db";
  }

  private static ClusterRecord record(Machine server) {
    return server.daemon().orElseThrow().core().controller().record();
  }

  /** The server keeps running, but no other node and no BMC is reachable from either side. */
  private static void isolate(TwoServers pair, Machine server) {
    pair.split();
    pair.unplugLan(server);
    pair.reachBmcs(pair.peerOf(server), false);
  }

  private static AtomicBoolean trap(ServerPair pair, String step, Runnable fault) {
    AtomicBoolean reached = new AtomicBoolean();
    pair.world.setTrap((_, action) -> {
      if ((action.operation() + " " + Blueprint.service(action)).equals(step)) {
        reached.set(true);
        pair.world.timeline().after(Duration.ZERO, fault);
      }
      return reached.get();
    });
    return reached;
  }

  private static void await(Pacer pacer, BooleanSupplier condition) {
    for (int i = 0; !condition.getAsBoolean(); i++) {
      assertThat(i).as("steps of 10 ms").isLessThan(30_000);
      pacer.advance(Duration.ofMillis(10));
    }
  }
}
