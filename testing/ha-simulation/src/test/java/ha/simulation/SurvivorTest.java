package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.api.status.NodeProblems;
import ha.core.call.ApiCall;
import ha.membership.agreement.Unsafe;
import ha.membership.ledger.MemoryDisk;
import ha.model.json.Json;
import ha.model.snapshot.Standing;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.Hardware;
import ha.simulation.world.Machine;
import ha.simulation.world.MachinePower;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Two servers and a witness, with the fencing levels that {@code hactl init --witness} writes. */
@Slow
final class SurvivorTest {
  /** Covers the detection, two watchdog timeouts and the start. */
  private static final Duration TAKEOVER = Duration.ofSeconds(75);

  private static final String YAML =
      """
      cluster: {name: simulated}
      nodes:
        alice: {links: [10.0.0.1, 10.0.1.1], fence: [[alice-bmc], [watchdog]]}
        bob: {links: [10.0.0.2, 10.0.1.2], fence: [[bob-bmc], [watchdog]]}
        carol: {links: [10.0.0.3], kind: witness}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/alice-bmc}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bob-bmc}
        watchdog: {agent: watchdog, auto-timeout: 15s}
      resources:
        job0: {agent: dummy, with: {service: job0}, operations: {monitor: {interval: 2s}}}
      """;

  /** The active server has lost its power, and no BMC answers. */
  private static final class AfterPowerLoss {
    final ScriptedCluster cluster;
    final Machine dead;
    final Machine survivor;
    final Machine witness;
    final MemoryDisk oldWitness;

    AfterPowerLoss(Unsafe... unsafe) {
      Hardware hardware = new Hardware(Duration.ZERO, Optional.of(Duration.ofSeconds(15)), true);
      cluster =
          new ScriptedCluster(1, 2, _ -> Blueprint.of(YAML, List.of(), hardware), Set.of(unsafe));
      cluster.pacer.advance(Duration.ofSeconds(5));
      List<Machine> hosts = cluster.health.hosts();
      dead = running().getFirst();
      survivor = hosts.get(1 - hosts.indexOf(dead));
      witness =
          cluster.world.machines().stream()
              .filter(m -> !hosts.contains(m))
              .findFirst()
              .orElseThrow();
      oldWitness = witness.backup();
      hosts.forEach(host -> host.bmc().fail(MachinePower.Fault.DEAD, Long.MAX_VALUE));
      dead.powerOff("lost");
      assertRunsOn(survivor);
    }

    List<Machine> running() {
      return cluster.health.hosts().stream().filter(m -> m.instance("job0").isUp()).toList();
    }

    void assertRunsOn(Machine... expected) {
      cluster.pacer.advance(TAKEOVER);
      assertThat(cluster.verdict.violation()).isEmpty();
      assertThat(running()).containsExactly(expected);
    }

    void isolateSurvivor() {
      for (Machine other : List.of(dead, witness)) {
        cluster.world.network().cut(survivor, other);
        cluster.world.network().cut(other, survivor);
      }
    }

    AfterPowerLoss peerReturnsBehindSplit() {
      isolateSurvivor();
      dead.powerOn();
      return this;
    }

    AfterPowerLoss restoreWitness() {
      witness.powerOff("lost");
      witness.restore(oldWitness);
      witness.powerOn();
      return this;
    }

    void force(Machine at, Machine off) {
      cluster.world.observer().vouched(off);
      String order =
          Json.text(new OrderRequest(new Order.LeadAloneOrder(List.of(off.name()), "it is off")));
      at.daemon().orElseThrow().call(ApiCall.to(Endpoints.ORDER, order, "root@" + at), _ -> {});
    }

    void assertUnsafe() {
      cluster.pacer.advance(TAKEOVER);
      assertThat(running().size() == 2 || cluster.verdict.violation().isPresent()).isTrue();
    }
  }

  @Test
  void aDeadWitnessIsReported() {
    var run = new AfterPowerLoss();
    run.dead.powerOn();
    run.cluster.awaitHealth();
    run.witness.powerOff("lost");
    run.cluster.pacer.advance(TAKEOVER);

    List<ClusterStatus> answers = new ArrayList<>();
    run.cluster
        .leader()
        .call(
            ApiCall.to(Endpoints.STATUS, "", "root@" + run.survivor),
            reply -> answers.add(Json.read(reply.body(), ClusterStatus.class)));
    run.cluster.await("the status", () -> !answers.isEmpty());
    assertThat(answers.getFirst().problems())
        .filteredOn(problem -> problem.node().equals(Optional.of(run.witness.name())))
        .anyMatch(problem -> problem.is(NodeProblems.NodeOffline.class));
  }

  @Test
  void theSurvivorOutlivesTheWitnessUntilItsPeerHasRejoined() {
    var run = new AfterPowerLoss();
    run.witness.powerOff("lost");
    assertThat(
            run.cluster.pacer.await(
                TAKEOVER, () -> Optional.of("running").filter(_ -> !run.running().isEmpty())))
        .contains("running");
    var change = new ApplyRequest("ha.yaml", YAML.replace("2s", "3s"), false, Optional.empty(), "");
    assertThat(run.cluster.ask(Endpoints.APPLY, change).succeeded()).isTrue();
    String fatal = YAML.replace("simulated", "simulated, last-man-standing: false");
    assertThat(
            run.cluster
                .ask(
                    Endpoints.APPLY,
                    new ApplyRequest("ha.yaml", fatal, false, Optional.empty(), ""))
                .body())
        .contains("change-loses-quorum");
    run.survivor.kill("job0");
    run.assertRunsOn(run.survivor);

    run.dead.powerOn();
    run.assertRunsOn(run.survivor);
    run.witness.powerOn();
    run.assertRunsOn(run.survivor);
    run.isolateSurvivor();
    run.assertRunsOn(run.dead);
  }

  @Test
  void confirmingACleanShutdownMakesTheOtherServerTheSurvivor() {
    var run = new AfterPowerLoss();
    run.dead.powerOn();
    run.cluster.awaitHealth();
    run.dead.unwant();
    run.cluster.pacer.advance(Duration.ofSeconds(15));
    assertThat(run.cluster.record().node(run.dead.name()).standing()).isEqualTo(Standing.LEFT);
    run.dead.powerOff("for a repair");
    run.cluster.ask(
        Endpoints.ORDER, new OrderRequest(new Order.FenceConfirmOrder(run.dead.name(), "repair")));
    run.cluster.pacer.advance(Duration.ofSeconds(5));
    run.witness.powerOff("lost");
    run.assertRunsOn(run.survivor);
  }

  @Test
  void thePeerAndTheWitnessDoNotOutvoteTheSurvivor() {
    var run = new AfterPowerLoss().peerReturnsBehindSplit();
    run.assertRunsOn(run.survivor);

    new AfterPowerLoss(Unsafe.OUTVOTE_SURVIVOR).peerReturnsBehindSplit().assertUnsafe();
  }

  @Test
  void aRestoredWitnessDoesNotLetThePeerTakeOver() {
    var run = new AfterPowerLoss().restoreWitness().peerReturnsBehindSplit();
    run.assertRunsOn(run.survivor);

    new AfterPowerLoss(Unsafe.TRUST_RESTARTED_WITNESS)
        .restoreWitness()
        .peerReturnsBehindSplit()
        .assertUnsafe();
  }

  @Test
  void anOverruledSurvivorStartsNothingWhenItBoots() {
    var run = new AfterPowerLoss();
    run.survivor.powerOff("lost");
    run.peerReturnsBehindSplit().assertRunsOn();
    run.force(run.dead, run.survivor);
    run.assertRunsOn(run.dead);

    run.survivor.powerOn();
    run.assertRunsOn(run.dead);
    run.cluster.world.network().heal();
    run.cluster.awaitHealth();
  }

  @Test
  void aRebootedSurvivorWaitsOnlyForAWitnessThatItHasNotSeenFail() {
    var run = new AfterPowerLoss();
    run.survivor.powerOff("rebooted");
    run.survivor.powerOn();
    run.assertRunsOn(run.survivor);
    run.witness.powerOff("lost");
    run.assertRunsOn(run.survivor);

    run.survivor.powerOff("rebooted");
    run.survivor.powerOn();
    run.assertRunsOn(run.survivor);
    run.witness.powerOn();
    run.assertRunsOn(run.survivor);
    run.witness.powerOff("lost");
    run.survivor.powerOff("rebooted");
    run.survivor.powerOn();
    run.assertRunsOn();
    run.force(run.survivor, run.dead);
    run.assertRunsOn(run.survivor);
  }

  @Test
  void theWitnessDoesNotOverruleABmcThatReadsOn() {
    var run = new AfterPowerLoss();
    run.survivor.powerOff("lost");
    run.witness.powerOff("lost");
    run.dead.powerOn();
    run.assertRunsOn();
    run.cluster.world.observer().restored(run.dead); // Forced quorum discards entries too.
    run.force(run.dead, run.survivor);
    run.assertRunsOn(run.dead);
    run.dead.bmc().heal();
    for (Machine other : List.of(run.survivor, run.witness)) {
      run.cluster.world.network().cut(run.dead, other);
      run.cluster.world.network().cut(other, run.dead);
      other.powerOn();
    }
    run.assertRunsOn(run.dead);
  }
}
