package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.Replica;
import ha.api.job.CloudInitSettings;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.snapshot.Standing;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.simulation.cluster.Blueprint;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The job runner on simulated clusters, with a fault at each step of each job. */
@Slow
final class VolumeJobsTest {
  private static final long GIB = 1L << 30;
  private static final int ALTERNATING = -1;
  private static final ResourceId VOLUME = new ResourceId("web-disk");
  private static final ResourceId VM = new ResourceId("web");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");
  private static final VmHost KVM_HOST =
      new VmHost(
          HypervisorType.KVM,
          List.of(),
          Optional.empty(),
          Optional.of(
              new VmHost.HypervisorFacts(
                  List.of(),
                  "pc-q35-7.2",
                  List.of("qemu64"),
                  16 * GIB,
                  8 * GIB,
                  0,
                  List.of(),
                  Optional.empty(),
                  List.of(),
                  Optional.empty())),
          List.of("br0"),
          Optional.of(new VmHost.InspectedImage(GIB, Optional.empty())),
          Optional.empty());

  enum Trouble {
    POWER_LOSS_IN_STEP,
    POWER_LOSS_BEFORE_REPORT,
    DAEMON_KILLED,
    STEP_FAILS_AND_POWER_LOSS,
    CANCELED_AND_POWER_LOSS
  }

  /** With three nodes, alice leads and has no replica. With two, she has one. */
  static Stream<Arguments> faults() {
    List<Arguments> all = new ArrayList<>();
    for (JobKind kind :
        List.of(JobKind.CREATE, JobKind.GROW, JobKind.REPLACE_DISK, JobKind.REMOVE)) {
      for (Trouble trouble : Trouble.values()) {
        // A plain power loss hits either node at each step. Other faults alternate, to save time.
        boolean plain = trouble.compareTo(Trouble.POWER_LOSS_BEFORE_REPORT) <= 0;
        for (int victim : plain ? List.of(0, 1) : List.of(ALTERNATING)) {
          all.add(Arguments.of(kind, trouble, 2, victim));
        }
        if (trouble == Trouble.POWER_LOSS_BEFORE_REPORT) {
          all.add(Arguments.of(kind, trouble, 3, 0));
        }
      }
    }
    // Most steps of this job are those of CREATE, so fewer combinations are enough.
    all.add(Arguments.of(JobKind.CREATE_VM, Trouble.POWER_LOSS_IN_STEP, 2, 0));
    all.add(Arguments.of(JobKind.CREATE_VM, Trouble.POWER_LOSS_BEFORE_REPORT, 2, 1));
    all.add(Arguments.of(JobKind.CREATE_VM, Trouble.STEP_FAILS_AND_POWER_LOSS, 2, ALTERNATING));
    return all.stream();
  }

  @ParameterizedTest(name = "{0}, {1}: node {3} of {2}")
  @MethodSource("faults")
  void faultAtEachStep(JobKind kind, Trouble trouble, int nodes, int victim) {
    for (int position = 0, steps = 1; position < steps; position++) {
      ScriptedCluster cluster = prepared(kind, position, nodes);
      Machine machine = cluster.world.machine(victim == ALTERNATING ? position % 2 : victim);
      Job started = startAndStrike(cluster, request(kind, nodes), position, trouble, machine);
      steps = started.plan().steps().size();
      Job job = awaitEnd(cluster);
      String where = "step " + position + ", " + started.plan().steps().get(position).action();
      assertThat(cluster.world.storage().violations()).as(where).isEmpty();
      if (trouble.compareTo(Trouble.DAEMON_KILLED) <= 0) {
        assertThat(job.state()).as("%s: %s", where, job.cause()).isEqualTo(JobState.DONE);
      } else if (trouble == Trouble.STEP_FAILS_AND_POWER_LOSS
          && !job.plan().steps().get(position).nodes().isEmpty()) {
        assertThat(job.state())
            .as(where)
            .isEqualTo(
                position < job.plan().pointOfNoReturn() ? JobState.ROLLED_BACK : JobState.FAILED);
      }
      assertConsistent(cluster, job, where);
    }
  }

  /** The survivor loses its power during the change, and bob during the replication. */
  @ParameterizedTest
  @EnumSource(names = {"CREATE", "GROW", "REMOVE"})
  void aReturningNodeRunsNoReplicaUntilItIsReplicated(JobKind kind) {
    for (int position = 0; position < 5; position++) {
      ScriptedCluster cluster = prepared(kind, position, 2);
      Machine alice = cluster.world.machine(0);
      Machine bob = cluster.world.machine(1);
      bob.breakDown();
      cluster.pacer.advance(Duration.ofMinutes(2));
      startAndStrike(cluster, request(kind, 2), position, Trouble.POWER_LOSS_IN_STEP, alice);
      awaitDone(cluster);
      if (kind == JobKind.REMOVE) {
        start(cluster, request(JobKind.CREATE, 2));
        awaitDone(cluster);
      }
      bob.repair();
      bob.powerOn();
      cluster.await(
          "bob's return",
          () ->
              cluster.health.leader().isPresent()
                  && cluster.record().node(BOB).standing() == Standing.MEMBER);
      cluster.pacer.advance(Duration.ofSeconds(30));
      assertThat(Replica.of(cluster.record().attributes(), VOLUME, alice.name())).isPresent();
      assertThat(Replica.of(cluster.record().attributes(), VOLUME, BOB)).isEmpty();

      var replicate =
          new VolumeRequest.ReplicateVolume(VOLUME, Optional.empty(), StorageTarget.DEFAULT);
      startAndStrike(
          cluster,
          replicate,
          2 * position + (kind == JobKind.GROW ? 1 : 0),
          Trouble.POWER_LOSS_BEFORE_REPORT,
          bob);
      awaitDone(cluster);
      cluster.awaitHealth();
      assertThat(cluster.record().volumes()).singleElement().matches(volume -> !volume.isSingle());
      assertThat(Replica.of(cluster.record().attributes(), VOLUME, BOB)).isPresent();
    }
  }

  @Test
  void aRollbackDoesNotStartTheOldReplicaOfARemovedVolume() {
    ScriptedCluster cluster = prepared(JobKind.REMOVE, 0, 2);
    String yaml = cluster.record().revision().orElseThrow().yaml();
    Machine bob = cluster.world.machine(1);
    bob.breakDown();
    cluster.pacer.advance(Duration.ofMinutes(2));
    start(cluster, request(JobKind.REMOVE, 2));
    awaitDone(cluster);
    bob.repair();
    bob.powerOn();
    cluster.pacer.advance(Duration.ofMinutes(2));
    assertThat(cluster.record().node(BOB).standing()).isEqualTo(Standing.MEMBER);

    var rollback = new ApplyRequest("ha.yaml", yaml, false, Optional.empty(), "");
    assertThat(cluster.ask(Endpoints.APPLY, rollback).succeeded()).isTrue();
    cluster.pacer.advance(Duration.ofSeconds(30));

    assertThat(bob.instance(VOLUME.value()).isUp()).isFalse();
  }

  private static void awaitDone(ScriptedCluster cluster) {
    cluster.await(
        "the end of the job",
        () ->
            cluster.health.leader().isPresent()
                && !cluster.record().jobs().getLast().state().isActive());
    Job job = cluster.record().jobs().getLast();
    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
    assertThat(cluster.world.storage().violations()).isEmpty();
  }

  static Job startAndStrike(
      ScriptedCluster cluster,
      VolumeRequest request,
      int position,
      Trouble trouble,
      Machine victim) {
    Job.StepId step =
        new Job.StepId(cluster.record().jobs().size() + 1L, JobState.RUNNING, position);
    List<Duration> begun = new ArrayList<>();
    cluster
        .world
        .storage()
        .onBegin((running, time) -> {
          if (running.stepId().equals(step)) {
            begun.add(time);
          }
        });
    cluster
        .world
        .storage()
        .failWhen(running ->
            trouble == Trouble.STEP_FAILS_AND_POWER_LOSS && running.stepId().equals(step));
    Job job = start(cluster, request);
    boolean ofLeader = job.plan().steps().get(position).nodes().isEmpty();
    while (ofLeader ? cluster.record().jobs().getLast().position() < position : begun.isEmpty()) {
      assertThat(cluster.world.timeline().now()).isLessThan(Duration.ofMinutes(20));
      cluster.pacer.advance(Duration.ofMillis(10));
    }
    Duration time = ofLeader ? Duration.ofMillis(300) : begun.getFirst();
    switch (trouble) {
      case POWER_LOSS_IN_STEP -> cluster.losePower(victim, time.dividedBy(3));
      case POWER_LOSS_BEFORE_REPORT -> cluster.losePower(victim, time.plusMillis(position * 20L));
      case DAEMON_KILLED ->
          cluster.world.timeline().after(time, () -> victim.killDaemon(Duration.ofSeconds(1)));
      case STEP_FAILS_AND_POWER_LOSS -> cluster.losePower(victim, time.plusSeconds(2));
      case CANCELED_AND_POWER_LOSS -> {
        cluster.ask(Endpoints.CANCEL_JOB, new JobCancel(job.id(), false));
        cluster.losePower(victim, time.dividedBy(2));
      }
    }
    cluster.pacer.advance(Duration.ofSeconds(40));
    return job;
  }

  private static void assertConsistent(ScriptedCluster cluster, Job job, String where) {
    boolean rolledBack = job.state() == JobState.ROLLED_BACK;
    if (rolledBack || job.state() == JobState.DONE) {
      JobState part = rolledBack ? JobState.ROLLING_BACK : JobState.RUNNING;
      int steps = (rolledBack ? job.plan().rollback() : job.plan().steps()).size();
      assertThat(IntStream.range(0, steps))
          .as(where)
          .allMatch(step -> cluster.world.storage().isDone(job, part, step));
      boolean exists =
          rolledBack ? !createsVolume(job.plan().kind()) : job.plan().kind() != JobKind.REMOVE;
      assertThat(cluster.record().volume(VOLUME).map(ManagedVolume::complete))
          .as(where)
          .isEqualTo(Optional.of(true).filter(_ -> exists));
    }

    // The health check has verified that a configured VM runs exactly once.
    assertThat(isConfigured(cluster, VM))
        .as(where)
        .isEqualTo(job.plan().kind() == JobKind.CREATE_VM && job.state() == JobState.DONE);
    assertThat(isConfigured(cluster, VOLUME))
        .as(where)
        .isEqualTo(cluster.record().volume(VOLUME).filter(ManagedVolume::complete).isPresent());
  }

  private static boolean isConfigured(ScriptedCluster cluster, ResourceId id) {
    return cluster.leader().definitions().primitives().stream()
        .anyMatch(resource -> resource.id().equals(id));
  }

  private static boolean createsVolume(JobKind kind) {
    return kind == JobKind.CREATE || kind == JobKind.CREATE_VM;
  }

  private static ScriptedCluster prepared(JobKind kind, long seed, int nodes) {
    ScriptedCluster cluster = new ScriptedCluster(seed, nodes, VolumeJobsTest::small);
    if (!createsVolume(kind)) {
      if (kind == JobKind.REPLACE_DISK) {
        cluster.world.storage().loseDisk(BOB);
      }
      start(cluster, request(JobKind.CREATE, nodes));
      assertThat(awaitEnd(cluster).state()).isEqualTo(JobState.DONE);
    }
    return cluster;
  }

  /** The oracle must know beforehand that the new volume runs on two nodes. */
  static Blueprint small(Blueprint random) {
    String yaml = random.yaml().substring(0, random.yaml().indexOf("\nresources:") + 1);
    List<Blueprint.Duty> duties =
        List.of(new Blueprint.Duty(VOLUME.value(), VOLUME.value(), Blueprint.Spread.PAIR));
    return new Blueprint(
        random.nodes(),
        yaml,
        Blueprint.read(yaml).definitions().orElseThrow(),
        duties,
        List.of(),
        random.hardware());
  }

  private static VolumeRequest request(JobKind kind, int nodes) {
    StorageTarget disks =
        new StorageTarget(
            nodes == 2 ? List.of() : List.of(BOB, CAROL),
            Optional.empty(),
            new TreeMap<>(Map.of("*", "/dev/sdb")),
            Optional.empty());
    return switch (kind) {
      case CREATE ->
          new VolumeRequest.CreateVolume(
              VOLUME,
              GIB,
              disks,
              Optional.of(new VolumeFileSystem(VolumeFileSystem.Type.EXT4, "/srv/data")),
              Optional.empty());
      case CREATE_VM ->
          new VolumeRequest.CreateVm(
              VM,
              GIB,
              1,
              Optional.of(new DiskImage(BOB, "/srv/debian.qcow2", DiskImage.ImageFormat.QCOW2)),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              disks,
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.of(
                  new CloudInitSettings(
                      Optional.of("admin"),
                      List.of(),
                      Optional.empty(),
                      Optional.empty(),
                      List.of())),
              true,
              true,
              new TreeMap<>());
      case GROW -> new VolumeRequest.GrowVolume(VOLUME, 2 * GIB);
      case REPLACE_DISK -> new VolumeRequest.ReplaceDisk(VOLUME, BOB, disks);
      case JobKind _ -> new VolumeRequest.RemoveVolume(VOLUME);
    };
  }

  static Job start(ScriptedCluster cluster, VolumeRequest request) {
    List<HostInventory.VolumeGroup> groups =
        cluster.record().volumes().isEmpty() && !request.target().disks().isEmpty()
            ? List.of()
            : List.of(
                new HostInventory.VolumeGroup(
                    "ha", 50 * GIB, 4 << 20, true, false, new TreeMap<>()));
    Optional<HostInventory.InspectedDisk> blank =
        Optional.of(new HostInventory.InspectedDisk(100 * GIB, Optional.empty(), Optional.empty()));
    List<HostInventory> hosts =
        cluster.world.machines().stream()
            .map(machine ->
                new HostInventory(
                    machine.name(),
                    machine.name().value(),
                    List.of("10.0.0." + machine.index()),
                    List.of(),
                    groups,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    blank,
                    false,
                    Optional.empty(),
                    new TreeMap<>(),
                    Optional.of(KVM_HOST),
                    Optional.empty(),
                    Optional.empty(),
                    new TreeMap<>(),
                    Optional.empty()))
            .toList();
    ApiReply reply =
        cluster.ask(
            Endpoints.SUBMIT_JOB,
            new JobSubmission(new JobRequest(request, false, ""), hosts, new TreeMap<>()));
    assertThat(reply.succeeded()).as(reply.body()).isTrue();
    return cluster.record().jobs().getLast();
  }

  static Job awaitEnd(ScriptedCluster cluster) {
    cluster.await(
        "the end of the job",
        () ->
            cluster.health.leader().isPresent()
                && !cluster.record().jobs().getLast().state().isActive());
    cluster.awaitHealth();
    return cluster.record().jobs().getLast();
  }
}
