package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.call.ApiCall;
import ha.model.json.Json;
import ha.simulation.cluster.Blueprint;
import ha.simulation.fault.Fault;
import ha.simulation.fault.Fault.Kind;
import ha.simulation.oracle.Violation;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.Trouble;
import ha.simulation.world.Weakness;
import ha.simulation.world.World;
import ha.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs with several VMs. {@code bin/simulate --vms} runs any number of seeds. */
@Slow
final class HealthyVmTest {
  private static Simulation.Order order(long seed, Variant variant) {
    return new Simulation.Order(
        seed, 2, false, variant, Boolean.getBoolean("trace"), Optional.empty(), RunKind.VMS);
  }

  private static Fault fault(Kind kind, int atSeconds, int node) {
    return fault(kind, atSeconds, node, 0);
  }

  private static Fault fault(Kind kind, int atSeconds, int node, long salt) {
    return new Fault(kind, Duration.ofSeconds(atSeconds), node, node, Duration.ofSeconds(80), salt);
  }

  private static Run passing(Simulation.Order order) {
    Run run = new Simulation(order).run();
    assertThat(run.violation()).as(() -> String.join("\n", run.lines())).isEmpty();
    return run;
  }

  private static Run passing(Fault... faults) {
    return passing(order(1, Variant.SOUND).with(List.of(faults)));
  }

  @Test
  void aSlowHostRestartsNoVm() {
    Fault[] faults = {fault(Kind.SLOW_HOST, 1, 0), fault(Kind.SLOW_HOST, 1, 1)};
    assertThat(passing(faults).counters().all().keySet()).noneMatch(c -> c.startsWith("VM stops"));

    Variant broken = Variant.named(Weakness.SLOW_MONITOR_FAILS.name()).orElseThrow();
    Run run = new Simulation(order(1, broken).with(List.of(faults))).run();
    assertThat(run.violation().map(Violation::rule)).contains("S16");
  }

  @Test
  void aStandbyWhoseTargetDiesStopsNoVm() {
    Run run =
        passing(
            fault(Kind.STANDBY, 1, 1),
            fault(Kind.UNSTANDBY, 30, 1),
            fault(Kind.MIGRATION_TARGET_DIES, 59, 0),
            fault(Kind.STANDBY, 60, 0));

    assertThat(run.counters().of("moves declined")).isZero();
  }

  @Test
  void aRebootRestartsAVmThatCannotMigrate() {
    Run run = passing(fault(Kind.UNMIGRATABLE, 1, 0), fault(Kind.HOST_REBOOT, 2, 0));

    assertThat(run.counters().of("VM stops: host-shutdown")).isPositive();
  }

  @Test
  void aDaemonRestartWithADisconnectedVolumeStopsNoVm() {
    passing(fault(Kind.REPLICATION_CUT, 1, 0), restart(20, 0), restart(30, 0), restart(40, 0));
  }

  @ParameterizedTest(name = "node {0} crashes during {1}")
  @CsvSource({"0, STANDBY", "1, STANDBY", "0, REPLICATION_CUT"})
  void aDaemonCrashFencesNoHost(int node, Kind event) {
    Fault crash =
        new Fault(Kind.DAEMON_KILL, Duration.ofSeconds(5), node, node, Duration.ofSeconds(12), 0);
    Run run = passing(fault(Kind.SLOW_AGENTS, 1, 0), fault(event, 2, 0), crash);

    assertThat(run.counters().of("fenced")).isZero();
  }

  @Test
  void aFenceAfterASingleCrashIsReported() {
    Fault crash =
        new Fault(Kind.DAEMON_KILL, Duration.ofSeconds(1), 0, 0, Duration.ofSeconds(12), 0);
    Simulation withoutGrace =
        new Simulation(
            order(1, Variant.SOUND).with(List.of(crash)),
            cluster ->
                Blueprint.of(
                    cluster.yaml().replace("cluster:\n", "cluster:\n  restart-grace: 0s\n"),
                    cluster.rules(),
                    cluster.hardware()));

    assertThat(withoutGrace.run().violation().map(Violation::rule)).contains("S16");
  }

  private static Fault restart(int atSeconds, int node) {
    return new Fault(
        Kind.DAEMON_KILL, Duration.ofSeconds(atSeconds), node, node, Duration.ofSeconds(1), 0);
  }

  @Test
  void aStandbyOfTheTargetDoesNotStopTheArrivingVm() {
    passing(fault(Kind.SLOW_AGENTS, 1, 0), fault(Kind.MIGRATE, 2, 1, 1), fault(Kind.STANDBY, 6, 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"STANDBY", "HOST_REBOOT"})
  void aMigrationOverAFailedReplicationLinkFencesNoHost(Kind cause) {
    Run run = passing(fault(Kind.REPLICATION_CUT, 1, 0), fault(cause, 1, 0));

    assertThat(run.counters().of("moves declined")).isZero();
    assertThat(run.counters().of("fenced")).isZero();
  }

  @Test
  void aSlowToolMarksNoNodeWithoutAReplica() {
    List<Fault> faults = List.of(fault(Kind.REPLICATION_CUT, 1, 0), fault(Kind.SLOW_HOST, 1, 1));
    passing(
        new Simulation.Order(1, 3, false, Variant.SOUND, false, Optional.of(faults), RunKind.VMS));
  }

  @Test
  void aSlowProbeDoesNotStopAVmThatArrivedWithoutALeader() {
    VmRace.ARRIVAL_WITHOUT_LEADER.run();
    passing(
        new Simulation.Order(
            12_278, 0, false, Variant.SOUND, false, Optional.empty(), RunKind.VMS));
  }

  /** By the target's second restart, the log no longer has the migration. */
  @Test
  void aSlowProbeDoesNotStopAVmThatArrivedBeforeTwoRestarts() {
    List<Fault> faults =
        List.of(
            fault(Kind.SLOW_AGENTS, 1, 0),
            fault(Kind.MIGRATE, 20, 1, 1),
            fault(Kind.SLOW_HOST, 23, 1),
            restart(23, 0),
            restart(23, 1),
            restart(29, 1));
    boolean arrived =
        LongStream.rangeClosed(1, 12)
            .mapToObj(seed ->
                passing(
                    new Simulation.Order(
                        seed, 2, false, Variant.SOUND, true, Optional.of(faults), RunKind.VMS)))
            .anyMatch(
                run -> run.lines().stream().anyMatch(line -> line.endsWith("web goes on at bob")));
    assertThat(arrived)
        .as("the interrupted migration must succeed, which depends on the times of the faults")
        .isTrue();
  }

  @Test
  void monitorsContinueOnAHostWithASlowClock() {
    Run run =
        passing(
            new Simulation.Order(
                10_280, 0, false, Variant.SOUND, false, Optional.empty(), RunKind.VMS));
    assertThat(run.counters().of(Machine.LATE_TIMERS)).isPositive();
  }

  @Test
  void aMonitorFromBeforeAPromotionRestartsNoVm() {
    VmRace.MONITOR_BEFORE_PROMOTION.run();
    passing(
        new Simulation.Order(
            14_102, 0, false, Variant.SOUND, false, Optional.empty(), RunKind.VMS));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 20})
  void slowToolsAndALinkFailureDuringAStandbyFenceNoHost(int second) {
    Run run =
        passing(
            fault(Kind.SLOW_HOST, 1, 1),
            fault(Kind.STANDBY, second, 1),
            fault(Kind.REPLICATION_CUT, 2 * second, 0));

    assertThat(run.counters().of("fenced")).isZero();
  }

  @ParameterizedTest(name = "{0} primaries, link cut for {1} s, abort hangs: {2}, {3} fences")
  @CsvSource({
    "2, 121, true, 1, false",
    "2, 121, true, 2, true",
    "2, 119, true, 1, true",
    "2, 121, false, 1, true",
    "1, 121, false, 1, true"
  })
  void onlyTwoPrimariesThatCannotBeDemotedJustifyAFence(
      int primaries, int seconds, boolean abortHangs, int fences, boolean reported) {
    Simulation simulation = new Simulation(order(1, Variant.SOUND));
    World world = simulation.world();
    Pacer pacer = simulation.pacer();
    try {
      assertThat(simulation.runOutage()).isEmpty();
      SimulatedVolume volume = world.volumes().getFirst();
      Machine host =
          world.machines().stream()
              .filter(m -> m.instance(volume.user()).isUp())
              .findFirst()
              .orElseThrow();
      if (primaries == 2) {
        send(host, new Order.StandbyOrder(host.name(), true, Optional.empty(), ""));
        pacer.require(
            Simulation.LIVENESS,
            "the standby",
            () ->
                volume.servers().stream()
                    .filter(server -> !server.replica().isPrimary())
                    .findFirst()
                    .map(server -> server + " is not Primary"));
      }
      if (abortHangs) {
        host.trouble().set(Trouble.Kind.SWITCHOVER_HANGS, "", Long.MAX_VALUE);
        pacer.advance(Duration.ofSeconds(1));
      }
      // Maintenance mode keeps the roles as they are.
      send(
          host,
          new Order.MaintenanceOrder(
              Optional.empty(), Optional.empty(), true, Optional.empty(), ""));
      pacer.advance(Duration.ofSeconds(abortHangs ? 0 : 10)); // The transfer ends.
      volume.cut(Duration.ofMinutes(5));
      pacer.advance(Duration.ofSeconds(seconds));
      assertThat(pacer.verdict().violation()).isEmpty();

      for (int fence = 0; fence < fences; fence++) {
        pacer.advance(Duration.ofSeconds(fence));
        world.machines().stream()
            .filter(m -> m.instance(volume.user()).isUp())
            .forEach(world.guests()::fenced);
      }

      assertThat(pacer.verdict().violation().map(Violation::rule))
          .isEqualTo(reported ? Optional.of("S16") : Optional.empty());
    } finally {
      world.close();
    }
  }

  private static void send(Machine host, Order order) {
    String request = Json.text(new OrderRequest(order));
    host.daemon().orElseThrow().call(ApiCall.to(Endpoints.ORDER, request, "root@" + host), _ -> {});
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource({
    "15800, a migration ends while a standby is checked, MIGRATION_ENDS_DURING_CHECK",
    "20002, a volume's probe fails on a third node, THIRD_PROBE_FAILS",
    "21098, the source of a migration is lost while the target shuts down,"
        + " SOURCE_LOST_DURING_SHUTDOWN",
    "21759, a move is requested before its target is usable, TARGET_NOT_USABLE",
    "31480, a daemon restart cancels the shutdown of a standby node, SHUTDOWN_CANCELED",
    "40412, the replication link fails briefly while the source shuts down,"
        + " LINK_FAILS_DURING_SHUTDOWN",
    "40928, a VM restarts while its move is waiting, RESTART_BEFORE_MOVE",
    "41857, the result of a monitor crosses its cancellation, RESULT_CROSSES_CANCELLATION",
    "52970, the target of a waiting move becomes usable during the start of the VM,"
        + " TARGET_USABLE_DURING_START",
    "70185, the first result of a monitor crosses a cleanup, RESULT_CROSSES_CLEANUP",
    "70310, the source of a waiting move is lost and rejoins, SOURCE_REJOINS",
    "80854, both daemons restart during a migration to a slow host, BOTH_DAEMONS_RESTART",
  })
  void coincidingEventsHarmNoVm(long seed, String situation, VmRace race) {
    race.run();
    passing(
        new Simulation.Order(seed, 0, false, Variant.SOUND, false, Optional.empty(), RunKind.VMS));
  }
}
