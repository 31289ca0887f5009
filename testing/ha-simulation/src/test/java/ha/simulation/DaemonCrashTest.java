package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.api.status.StatusBuilder;
import ha.core.api.view.QuorumProblems.DaemonRestarting;
import ha.model.snapshot.Standing;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.Hardware;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The grace period for a crashed daemon, with the default timeouts. Alice fences first. */
@Slow
final class DaemonCrashTest {
  private static final Duration RESTART = Duration.ofSeconds(6);
  private static final Duration NEVER = Duration.ofHours(1);

  enum CrashShape {
    PAIR,
    THREE,
    WITNESS
  }

  /** Alice runs a VM, and bob runs a resource with the given agent. */
  private static final class CrashScene {
    final ScriptedCluster cluster;
    final Machine alice;
    final Machine bob;

    CrashScene(CrashShape shape) {
      this(shape, "xen, with: {config: /etc/xen/db.cfg}", 0);
    }

    CrashScene(CrashShape shape, String agent, int bmcSeconds) {
      boolean witness = shape == CrashShape.WITNESS;
      String yaml =
          """
          cluster: {name: simulated}
          nodes:
            alice: {links: [10.0.0.1], fence: [alice-bmc%1$s], preference: 1}
            bob: {links: [10.0.0.2], fence: [bob-bmc%1$s]}
            %2$s
          fence-devices:
            alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
            bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bmc}
            carol-bmc: {agent: ipmi, address: 10.0.9.3, user: ha, password-file: secrets/bmc}
            %3$s
          resources:
            web: {agent: xen, with: {config: /etc/xen/web.cfg}, prefers: {alice: 100}}
            db: {agent: %4$s, prefers: {bob: 100}}
          """
              .formatted(
                  witness ? ", self" : "",
                  switch (shape) {
                    case PAIR -> "";
                    case THREE -> "carol: {links: [10.0.0.3], fence: [carol-bmc]}";
                    case WITNESS -> "carol: {links: [10.0.0.3], kind: witness}";
                  },
                  witness ? "self: {agent: watchdog}" : "",
                  agent);
      Optional<Duration> watchdog = Optional.of(Duration.ofSeconds(15)).filter(_ -> witness);
      Hardware hardware = new Hardware(Duration.ofSeconds(bmcSeconds), watchdog, false);
      cluster = new ScriptedCluster(1, 2, _ -> Blueprint.of(yaml, List.of(), hardware));
      alice = cluster.world.machines().get(0);
      bob = cluster.world.machines().get(1);
      settle();
    }

    void settle() {
      cluster.awaitHealth();
      until(() -> alice.instance("web").isUp() && bob.instance("db").isUp());
      pass(2);
    }

    void pass(int seconds) {
      cluster.pacer.advance(Duration.ofSeconds(seconds));
      assertThat(cluster.verdict.violation()).isEmpty();
    }

    /** Returns the seconds that it took. */
    double until(BooleanSupplier condition) {
      Duration start = cluster.world.timeline().now();
      cluster.await("the condition", condition);
      return cluster.world.timeline().now().minus(start).toMillis() / 1000.0;
    }

    double untilBobIsRecordedOff() {
      return until(() ->
          alice.daemon().orElseThrow().core().controller().record().node(bob.name()).standing()
              == Standing.FENCED);
    }

    boolean survivesCrash(Machine host) {
      long boot = host.powerNumber();
      host.killDaemon(RESTART);
      pass(12);
      return host.powerNumber() == boot;
    }
  }

  @ParameterizedTest
  @EnumSource
  void leaderAndFollowerKeepTheirVms(CrashShape shape) {
    CrashScene scene = new CrashScene(shape);
    for (boolean leads : List.of(false, true)) {
      Machine leader = scene.cluster.leader().machine();
      Machine host = leads ? leader : leader == scene.alice ? scene.bob : scene.alice;
      Machine other = host == scene.alice ? scene.bob : scene.alice;
      host.killDaemon(RESTART);
      scene.pass(4);
      var view = other.daemon().orElseThrow().core().apiView();
      assertThat(new StatusBuilder(view).problems()).anyMatch(p -> p.is(DaemonRestarting.class));
      for (int second = 0; second < 30; second++) {
        scene.pass(1);
        assertThat(scene.alice.instance("web").isUp() && scene.bob.instance("db").isUp()).isTrue();
      }
      scene.settle();
    }
    assertThat(scene.cluster.record().fences()).isEmpty();
    assertThat(scene.cluster.record().outages().ended()).isEmpty();
    assertThat(scene.cluster.record().outages().ongoing()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aVmThatEndsDuringTheWaitHasAnOutage(CrashShape shape) {
    CrashScene scene = new CrashScene(shape);
    scene.bob.killDaemon(RESTART);
    scene.pass(3);
    scene.bob.kill("db");
    scene.settle();
    assertThat(scene.cluster.record().outages().ended())
        .map(outage -> outage.service().value())
        .containsExactly("db");
  }

  @ParameterizedTest
  @CsvSource({"PAIR, 30", "THREE, 15"})
  void aDaemonThatStaysDownIsFenced(CrashShape shape, double seconds) {
    CrashScene scene = new CrashScene(shape);
    scene.bob.killDaemon(NEVER);
    assertThat(scene.untilBobIsRecordedOff()).isBetween(seconds, seconds + 5);
  }

  @Test
  void aNodeWithoutVmsIsFencedImmediately() {
    CrashScene scene = new CrashScene(CrashShape.PAIR, "dummy", 0);
    assertThat(scene.survivesCrash(scene.bob)).isFalse();
  }

  /** Its fence would pause the VM, and leave it with one replica. */
  @ParameterizedTest
  @EnumSource(names = {"WITNESS", "WITNESS_WITHOUT_BMCS"})
  void aNodeWithTheSecondReplicaIsNotFenced(AddedDevice added) {
    try (var pair = new ServerPair(added, 1)) {
      pair.idle.killDaemon(RESTART);
      pair.pass(40);
      assertThat(pair.world.fences()).isZero();
      pair.awaitHealth();
    }
  }

  @ParameterizedTest(name = "{0}: the active server is rejected: {1}, the idle one: {2}")
  @CsvSource({
    "NONE, true, true",
    "NONE, true, false",
    "WITNESS, true, true",
    "WITNESS, true, false",
    "WITNESS, false, true"
  })
  void theServerWithTheVmSurvivesARejectingFirewall(
      AddedDevice added, boolean active, boolean idle) {
    try (var pair = new ServerPair(added, 1)) {
      pair.cut(pair.active, pair.idle);
      if (active) {
        pair.world.network().reject(pair.active, pair.idle);
      }
      if (idle) {
        pair.world.network().reject(pair.idle, pair.active);
      }
      pair.pass(60);
      pair.assertNeverStopped();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"PAIR", "WITNESS"})
  void aPowerLossEndsTheWait(CrashShape shape) {
    CrashScene usual = new CrashScene(shape);
    usual.bob.powerOff("lost");
    CrashScene scene = new CrashScene(shape);
    scene.bob.killDaemon(NEVER);
    scene.pass(3);
    scene.bob.powerOff("lost");
    assertThat(scene.untilBobIsRecordedOff()).isLessThan(usual.untilBobIsRecordedOff() + 0.5);
  }

  @ParameterizedTest(name = "alice is rejected: {0}, bob is rejected: {1}")
  @CsvSource({"true, true", "true, false", "false, true"})
  void oneOfTwoSurvivesARejectingFirewall(boolean alice, boolean bob) {
    CrashScene scene = new CrashScene(CrashShape.PAIR, "xen, with: {config: /etc/xen/db.cfg}", 10);
    for (Machine from : List.of(scene.alice, scene.bob)) {
      Machine to = from == scene.alice ? scene.bob : scene.alice;
      scene.cluster.world.network().cut(from, to);
      if (from == scene.alice ? alice : bob) {
        scene.cluster.world.network().reject(from, to);
      }
    }
    scene.pass(60);
    assertThat(scene.cluster.world.machines())
        .filteredOn(host -> host.powerNumber() == 1)
        .singleElement()
        .matches(host -> host.instance("web").isUp() && host.instance("db").isUp());
  }

  /** Bob's turn to fence comes later than the next restart of alice's daemon. */
  @ParameterizedTest
  @ValueSource(strings = {"PAIR", "THREE"})
  void aCrashLoopEndsInAFence(CrashShape shape) {
    CrashScene scene = new CrashScene(shape);
    assertThat(scene.survivesCrash(scene.alice)).isTrue();
    assertThat(scene.survivesCrash(scene.alice)).isTrue();
    scene.alice.killDaemon(RESTART);
    assertThat(scene.until(() -> scene.alice.powerNumber() > 1)).isLessThan(20);
    scene.settle();
    assertThat(scene.survivesCrash(scene.alice)).isTrue();
  }

  @Test
  void rebootsAndCleanRestartsAreNoCrashes() {
    CrashScene scene = new CrashScene(CrashShape.PAIR);
    for (int round = 0; round < 4; round++) {
      if (round < 2) {
        scene.bob.powerOff("reset");
        scene.pass(5);
        scene.bob.powerOn();
      } else {
        scene.bob.unwant();
        scene.until(() -> scene.bob.daemon().isEmpty());
        scene.bob.want();
      }
      scene.settle();
    }
    assertThat(scene.survivesCrash(scene.bob)).isTrue();
    assertThat(scene.survivesCrash(scene.bob)).isTrue();
  }
}
