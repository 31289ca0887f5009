package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.RemoveVm;
import ha.core.call.ApiReply;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobState;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.simulation.VolumeJobsTest.Trouble;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import ha.vm.VmPlanner;
import ha.vm.job.VmJobs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The jobs for a typed VM on a simulated cluster, with a fault at each step. */
@Slow
final class VmJobsTest {
  private static final ResourceId VM = new ResourceId("web");
  private static final ResourceId VOLUME = new ResourceId("web-disk");
  private static final String VMS =
      """
      vms:
        web:
          disks: {root: {size: 1G}MORE}
          networks: {lan: {bridge: br0}}
          ssh-setup: false
      """;

  enum VmTask {
    CREATE,
    ADD_DISK,
    DELETE_DISK,
    RESIZE,
    REMOVE
  }

  /** {@code -Dha.allFaults=true} runs every combination, which takes several minutes. */
  static Stream<Arguments> faults() {
    if (Boolean.getBoolean("ha.allFaults")) {
      return Stream.of(VmTask.values())
          .flatMap(task -> Stream.of(Trouble.values()).map(trouble -> Arguments.of(task, trouble)));
    }
    return Stream.concat(
        Stream.of(VmTask.values())
            .map(task -> Arguments.of(task, Trouble.POWER_LOSS_BEFORE_REPORT)),
        Stream.of(Arguments.of(VmTask.RESIZE, Trouble.CANCELED_AND_POWER_LOSS)));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void faultAtEachStep(VmTask task, Trouble trouble) {
    for (int position = 0, steps = 1; position < steps; position++) {
      ScriptedCluster cluster = prepared(task, position);
      Optional<VmRecord> before = cluster.record().vm(VM);
      Machine victim =
          cluster.world.machine((position + (trouble == Trouble.POWER_LOSS_IN_STEP ? 0 : 1)) % 2);
      Job started =
          VolumeJobsTest.startAndStrike(cluster, request(task, cluster), position, trouble, victim);
      steps = started.plan().steps().size();
      Job job = ended(cluster);
      ClusterRecord after = cluster.record();
      String where =
          "step "
              + position
              + ", "
              + started.plan().steps().get(position).action()
              + ": "
              + job.cause();

      assertThat(cluster.world.storage().violations()).as(where).isEmpty();
      assertThat(after.overrides()).as(where).noneMatch(fact -> fact.job().isPresent());
      assertThat(after.operation(VM)).as(where).isEmpty();
      assertThat(new VmJobs(after).due(cluster.leader().definitions())).as(where).isEmpty();
      if (trouble.compareTo(Trouble.DAEMON_KILLED) <= 0) {
        assertThat(job.state()).as(where).isEqualTo(JobState.DONE);
      }
      if (job.state() == JobState.ROLLED_BACK) {
        assertThat(after.vm(VM)).as(where).isEqualTo(before);
        assertThat(after.volumes()).as(where).hasSize(before.isPresent() ? 1 : 0);
      } else if (job.state() == JobState.DONE) {
        int disks = task == VmTask.REMOVE ? 0 : task == VmTask.ADD_DISK ? 2 : 1;
        assertThat(after.vms()).as(where).flatMap(VmRecord::disks).hasSize(disks);
        assertThat(after.volumes())
            .as(where)
            .allMatch(ManagedVolume::complete)
            .flatMap(ManagedVolume::numbers)
            .hasSize(disks);
        assertThat(VmPlanner.unapplied(cluster.leader().definitions(), after)).as(where).isEmpty();
      }
      if (task == VmTask.CREATE && after.vm(VM).isEmpty()) {
        retryCreation(cluster);
      }
      cluster.awaitHealth();
    }
  }

  /** The steps that the status recommends. */
  private static void retryCreation(ScriptedCluster cluster) {
    cluster.pacer.advance(Duration.ofMinutes(2));
    if (cluster.record().volume(VOLUME).isPresent()) {
      VolumeJobsTest.start(cluster, new VolumeRequest.RemoveVolume(VOLUME));
      assertThat(ended(cluster).state()).isEqualTo(JobState.DONE);
    }
    VolumeJobsTest.start(cluster, new ApplyVm(VM, Optional.empty(), false));
    assertThat(ended(cluster).state()).isEqualTo(JobState.DONE);
  }

  static Job ended(ScriptedCluster cluster) {
    cluster.await(
        "the end of the job",
        () ->
            cluster.health.leader().isPresent()
                && !cluster.record().jobs().getLast().state().isActive());
    return cluster.record().jobs().getLast();
  }

  @Test
  void aFileThatOmitsTheVmIsRefusedAndDeletesNothing() {
    ScriptedCluster cluster = prepared(VmTask.REMOVE, 1);
    String with = cluster.record().revision().orElseThrow().yaml();
    String without = with.substring(0, with.indexOf("vms:"));
    assertThat(apply(cluster, without).body()).contains("loss-not-allowed");
    assertThat(apply(cluster, with + "    hypervisor: xen\n").body())
        .contains("was created for kvm");

    ClusterRecord before = cluster.record();
    assertThat(apply(cluster, without, VM).succeeded()).isTrue();
    cluster.awaitHealth();
    assertThat(apply(cluster, with).read(ApplyAnswer.class).vms())
        .flatMap(ApplyAnswer.VmPreview::changes)
        .containsExactly("use the disks of the removed VM in the volume web-disk, with their data");
    cluster.awaitHealth();
    assertThat(cluster.record().vms()).isEqualTo(before.vms());
    assertThat(cluster.record().volumes()).isEqualTo(before.volumes());

    VolumeJobsTest.start(cluster, request(VmTask.ADD_DISK, cluster));
    assertThat(apply(cluster, with + "    cpus: 3\n").body()).contains("vm-busy");
  }

  static ScriptedCluster prepared(VmTask task, long seed) {
    ScriptedCluster cluster = new ScriptedCluster(seed, 2, VolumeJobsTest::small);
    cluster.world.storage().refuseScheduledJobs();
    ApiReply reply =
        apply(
            cluster,
            cluster.record().revision().orElseThrow().yaml()
                + VMS.replace("MORE", task == VmTask.DELETE_DISK ? ", data: {size: 1G}" : ""));
    assertThat(reply.read(ApplyAnswer.class).vms()).as(reply.body()).hasSize(1);
    if (task != VmTask.CREATE) {
      VolumeJobsTest.start(cluster, request(VmTask.CREATE, cluster));
      assertThat(VolumeJobsTest.awaitEnd(cluster).state()).isEqualTo(JobState.DONE);
    }
    return cluster;
  }

  static ApiReply apply(ScriptedCluster cluster, String yaml, ResourceId... removed) {
    return cluster.ask(
        Endpoints.APPLY,
        new ApplyRequest(
            "ha.yaml", yaml, false, Optional.empty(), "", List.of(removed), List.of()));
  }

  private static VolumeRequest request(VmTask task, ScriptedCluster cluster) {
    return switch (task) {
      case CREATE -> new ApplyVm(VM, Optional.empty(), true);
      case ADD_DISK -> ChangeVm.of(VM, Map.of("disks.data.size", "1G"), List.of());
      case DELETE_DISK ->
          new ChangeVm(VM, new TreeMap<>(), List.of("disks.data"), Optional.of("data"), false);
      case RESIZE ->
          new ChangeVm(VM, new TreeMap<>(Map.of("cpus", "4")), List.of(), Optional.empty(), true);
      case REMOVE -> new RemoveVm(VM, List.of(cluster.record().volume(VOLUME).orElseThrow().id()));
    };
  }
}
