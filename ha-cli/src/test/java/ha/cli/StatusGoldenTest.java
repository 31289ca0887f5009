package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeHardware;
import ha.api.NodeHardware.Sensor;
import ha.api.NodeStatus;
import ha.api.ResourceStatus;
import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord.TimeoutFact;
import ha.model.message.Fix;
import ha.model.plan.Problem.Severity;
import ha.model.snapshot.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the exact output of {@code hactl status}. */
class StatusGoldenTest {
  @TempDir private Path directory;

  @Test
  void healthy() throws IOException {
    golden("healthy", Samples.healthy(), ExitCode.OK, how -> how);
  }

  @Test
  void healthyInColour() throws IOException {
    golden("colour", Samples.healthy(), ExitCode.OK, how -> how.env("CLICOLOR_FORCE", "1"));
  }

  @Test
  void healthyWide() throws IOException {
    golden("wide", Samples.healthy(), ExitCode.OK, how -> how.width(140), "-o", "wide");
  }

  @Test
  void hardwareIsSummarized() throws IOException {
    golden("hardware", withHardware(), ExitCode.OK, how -> how);
  }

  @Test
  void oneNodeShowsAllHardwareReadings() throws IOException {
    golden("hardware-of-node", withHardware(), ExitCode.OK, how -> how, "--node", "bob");
  }

  private static ClusterStatus withHardware() {
    NodeHardware hardware =
        new NodeHardware(
            List.of(
                new Sensor(
                    Component.POWER_SUPPLY,
                    "PSU 2",
                    Condition.CRITICAL,
                    "failed",
                    Optional.empty()),
                new Sensor(Component.TEMPERATURE, "Inlet", Condition.OK, "", Optional.of(22L)),
                new Sensor(Component.MEMORY, "mc0", Condition.WARNING, "", Optional.of(3L))),
            List.of(new NodeHardware.Unreadable(NodeHardware.Source.SMART, false, "not read yet")));
    return Json.read(
        Json.text(Samples.healthy())
            .replace("\"hardware\":null", "\"hardware\":" + Json.text(hardware)),
        ClusterStatus.class);
  }

  @Test
  void nodeLostAndBeingFenced() throws IOException {
    golden("being-fenced", Samples.beingFenced(), ExitCode.OK, how -> how);
  }

  @Test
  void daemonBeingReplaced() throws IOException {
    ClusterStatus s = Samples.healthy();
    List<NodeStatus> nodes =
        List.of(
            s.nodes().get(0),
            with(s.nodes().get(1), Standing.LEFT, List.of(new ResourceId("vm1")), Optional.empty()),
            with(s.nodes().get(2), Standing.MEMBER, List.of(), Optional.of("0.9")));
    ClusterStatus replaced =
        Samples.cluster(s.quorum(), s.leader(), nodes, s.resources(), List.of(), List.of());
    golden("being-replaced", replaced, ExitCode.OK, how -> how.width(120));
  }

  @Test
  void runningResourceIsNotShownAsStopped() throws IOException {
    ClusterStatus s = Samples.healthy();
    ResourceStatus vm = Samples.vm();
    ResourceStatus unwanted =
        new ResourceStatus(
            vm.id(),
            vm.kind(),
            vm.agent(),
            Role.STOPPED,
            false,
            "",
            vm.instances(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty());
    ClusterStatus waiting =
        Samples.cluster(s.quorum(), s.leader(), s.nodes(), List.of(unwanted), List.of(), List.of());
    golden("to-be-stopped", waiting, ExitCode.OK, how -> how);
  }

  private static NodeStatus with(
      NodeStatus n, Standing standing, List<ResourceId> keeps, Optional<String> version) {
    return new NodeStatus(
        n.name(),
        standing,
        n.since(),
        n.incarnation(),
        n.detail(),
        n.standby(),
        n.maintenance(),
        n.links(),
        n.fenceDevices(),
        n.pending(),
        keeps,
        version,
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void servicesThatAreDownComeFirst() throws IOException {
    golden(
        "services-down", SampleOutage.status(), ExitCode.OK, how -> how.width(140), "-o", "wide");
  }

  @Test
  void noQuorum() throws IOException {
    golden("no-quorum", Samples.noQuorum(), ExitCode.NO_QUORUM, how -> how);
  }

  @Test
  void twoNodesOneWaitsForTheOther() throws IOException {
    golden("waiting-for-peer", Samples.waitingForPeer(), ExitCode.NO_QUORUM, how -> how);
  }

  @Test
  void failedResourceBlocked() throws IOException {
    golden("blocked", Samples.blocked(), ExitCode.OK, how -> how);
  }

  @Test
  void maintenance() throws IOException {
    golden("maintenance", Samples.maintenance(), ExitCode.OK, how -> how);
  }

  @Test
  void sixtyColumns() throws IOException {
    golden("narrow", Samples.beingFenced(), ExitCode.OK, how -> how.width(60));
  }

  @Test
  void sixtyColumnsInMaintenance() throws IOException {
    golden("narrow-maintenance", Samples.maintenance(), ExitCode.OK, how -> how.width(60));
  }

  @Test
  void asciiOnly() throws IOException {
    golden("ascii", Samples.blocked(), ExitCode.OK, how -> how.env("LANG", "C"));
  }

  @Test
  void problemsOnly() throws IOException {
    golden("problems", Samples.blocked(), ExitCode.CONDITION_FALSE, how -> how, "--problems");
  }

  @Test
  void oneNode() throws IOException {
    golden("one-node", Samples.blocked(), ExitCode.OK, how -> how, "--node", "bob");
  }

  @Test
  void monitorsThatAreSlowOnOneNode() throws IOException {
    ResourceStatus vm = Samples.vm();
    ResourceStatus slow =
        new ResourceStatus(
            vm.id(),
            vm.kind(),
            vm.agent(),
            vm.targetRole(),
            vm.managed(),
            vm.blocked(),
            vm.instances(),
            vm.failures(),
            List.of(slow(vm, Samples.ALICE, 2), slow(vm, Samples.BOB, 1)),
            vm.children(),
            Optional.empty());
    ClusterStatus s = Samples.healthy();
    ClusterStatus status =
        Samples.cluster(s.quorum(), s.leader(), s.nodes(), List.of(slow), List.of(), List.of());
    golden("slow-monitors", status, ExitCode.OK, how -> how, "--node", "bob");
  }

  /** The retry time is shown next to the failure, for example while a switch restarts. */
  @Test
  void showsAPendingRetry() throws IOException {
    Instant at = Samples.NOW.plusSeconds(16);
    ResourceId id = new ResourceId("vip");
    ResourceStatus vip =
        new ResourceStatus(
            id,
            ResourceStatus.Kind.PRIMITIVE,
            "ip",
            Role.STARTED,
            true,
            "",
            List.of(),
            List.of(
                new ResourceStatus.Failure(
                    id,
                    Samples.ALICE,
                    "start",
                    Score.INFINITY,
                    Score.INFINITY,
                    Samples.NOW.minusSeconds(4),
                    Optional.empty(),
                    1,
                    "interface eth0 has no carrier")),
            List.of(),
            List.of(),
            Optional.empty());
    StatusProblem problem =
        new StatusProblem(
            Severity.WARNING,
            Optional.of(id),
            Optional.of(Samples.ALICE),
            "vip failed on alice",
            Optional.empty(),
            "it is tried there again",
            Optional.of(at),
            Optional.empty(),
            new TreeMap<>(),
            List.of(Fix.advice("hactl cleanup vip --node alice")),
            Optional.empty(),
            Optional.empty());
    ClusterStatus s = Samples.healthy();
    ClusterStatus status =
        Samples.cluster(
            s.quorum(), s.leader(), s.nodes(), List.of(vip), List.of(), List.of(problem));
    golden("tried-again", status, ExitCode.OK, how -> how);
  }

  private static TimeoutFact slow(ResourceStatus resource, NodeName node, int count) {
    return new TimeoutFact(resource.id(), node, count, Samples.NOW, "no answer within 10 s");
  }

  private void golden(
      String name,
      ClusterStatus status,
      int code,
      UnaryOperator<Run.How> surroundings,
      String... options)
      throws IOException {
    String[] arguments = new String[options.length + 1];
    arguments[0] = "status";
    System.arraycopy(options, 0, arguments, 1, options.length);
    try (FakeDaemon daemon = new FakeDaemon(directory.resolve("api.sock"))) {
      daemon.on(Endpoints.STATUS, all -> status);
      Run run = surroundings.apply(new Run.How(daemon.socket())).hactl(arguments);
      assertThat(run.err()).isEmpty();
      Golden.check(name, run.out());
      assertThat(run.code()).isEqualTo(code);
    }
  }
}
