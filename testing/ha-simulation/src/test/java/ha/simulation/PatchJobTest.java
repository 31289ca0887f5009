package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeRequest;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobState;
import ha.model.job.PatchDetail;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Patch day on a simulated cluster, whose servers really leave and rejoin. */
@Slow
final class PatchJobTest {
  private static final ResourceId VM = new ResourceId("web");
  private static final VolumeRequest PATCH =
      new VolumeRequest.PatchServers(List.of(), PatchDetail.PatchMode.UPDATE);

  private final ScriptedCluster cluster = VmJobsTest.prepared(VmJobsTest.VmTask.REMOVE, 1);
  private final List<NodeName> rebooted = new ArrayList<>();
  private Consumer<Machine> duringUpdates = _ -> {};

  PatchJobTest() {
    cluster.awaitHealth();
    cluster.world.storage().acceptScheduledJobs();
    cluster.world.storage().prolong(JobAction.REBOOT_NODE, Duration.ofHours(1));
    cluster
        .world
        .storage()
        .onBegin((job, _) -> {
          Machine server = cluster.world.machine(job.waitingFor().getFirst());
          JobAction action = job.step().orElseThrow().action();
          if (action == JobAction.INSTALL_UPDATES) {
            assertThat(server.instance("web").isActive()).isFalse();
            assertThat(server.instance("web-disk").isActive()).isTrue();
            duringUpdates.accept(server);
          } else if (action == JobAction.REBOOT_NODE) {
            rebooted.add(server.name());
            cluster.world.timeline().after(Duration.ZERO, server::unwant);
            cluster.world.timeline().after(Duration.ofMinutes(1), server::want);
          }
        });
  }

  @Test
  void bothServersRebootAndTheVmReturnsWithoutAnOutage() {
    Machine home =
        cluster.world.machines().stream()
            .filter(one -> one.instance("web").isActive())
            .findFirst()
            .orElseThrow();
    NodeName receiver = cluster.record().leader().orElseThrow();
    VolumeJobsTest.start(cluster, PATCH);

    assertThat(ended().cause()).isEmpty();
    assertThat(rebooted)
        .containsExactlyInAnyOrderElementsOf(cluster.leader().definitions().servers())
        .endsWith(receiver);
    assertThat(home.instance("web").isActive()).isTrue();
    assertThat(cluster.record().outages().ended()).noneMatch(outage -> outage.service().equals(VM));
    assertThat(cluster.record().overrides()).isEmpty();
    assertThat(cluster.record().fences())
        .as("each untested fence device is tested once")
        .extracting(fence -> fence.node())
        .isEqualTo(rebooted);
    assertThat(cluster.record().jobs())
        .filteredOn(job -> job.plan().kind() == JobPlan.JobKind.REHEARSAL)
        .extracting(Job::state)
        .containsExactly(JobState.DONE, JobState.DONE);
  }

  @Test
  void noServerRebootsAfterTheOtherOneHasFailed() {
    duringUpdates =
        server -> cluster.losePower(cluster.world.machine(1 - server.index()), Duration.ZERO);
    VolumeJobsTest.start(cluster, PATCH);

    assertThat(ended().state()).isEqualTo(JobState.FAILED);
    assertThat(rebooted).isEmpty();
    cluster.awaitHealth();
  }

  @Test
  void aVmThatCannotMigrateRefusesTheJob() {
    VmJobsTest.apply(
        cluster, cluster.record().revision().orElseThrow().yaml() + "    live-migration: false\n");
    cluster.awaitHealth();

    assertThat(
            cluster
                .ask(
                    Endpoints.SUBMIT_JOB,
                    new JobSubmission(new JobRequest(PATCH, false, ""), List.of(), new TreeMap<>()))
                .body())
        .contains("cluster-not-redundant", "web cannot keep running");
  }

  private Job ended() {
    BooleanSupplier idle =
        () ->
            cluster.health.leader().isPresent()
                && cluster.record().activeJobs().findAny().isEmpty();
    cluster.await("the first fence", () -> cluster.world.fences() >= 1 || idle.getAsBoolean());
    cluster.await("the second server", () -> rebooted.size() == 2 || idle.getAsBoolean());
    cluster.await("the second fence", () -> cluster.world.fences() >= 2 || idle.getAsBoolean());
    cluster.await("the end of all jobs", idle);
    return cluster.record().jobs().stream()
        .filter(job -> job.plan().kind() == JobPlan.JobKind.PATCH)
        .findFirst()
        .orElseThrow();
  }
}
