package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.job.VolumeRequest.ScheduleVerify;
import ha.model.ResourceId;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.ledger.ClusterRecord;
import ha.model.volume.VerifyState;
import ha.testing.Slow;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The real schedules start every job here, while the leader loses its power. */
@Slow
final class ScheduledJobsTest {
  private static final ResourceId VOLUME = new ResourceId("web-disk");
  private static final String YAML =
      """
      vms:
        web: {disks: {root: {size: 1G}}, ssh-setup: false}
      backup: {repository: /mnt/nas, schedule: "0 0/10 * * * ?", test-schedule: "0 5/10 * * * ?"}
      """;

  @ParameterizedTest
  @EnumSource(names = {"CREATE_VM", "BACK_UP", "PRUNE_BACKUPS", "TEST_RESTORE", "VERIFY"})
  void theSchedulesContinueAfterAPowerLossDuring(JobKind kind) {
    ScriptedCluster cluster = new ScriptedCluster(kind.name().length(), 2, VolumeJobsTest::small);
    String yaml = cluster.record().revision().orElseThrow().yaml() + YAML;
    assertThat(
            cluster
                .ask(
                    Endpoints.APPLY, new ApplyRequest("ha.yaml", yaml, false, Optional.empty(), ""))
                .succeeded())
        .isTrue();
    if (kind == JobKind.VERIFY) {
      VolumeJobsTest.awaitEnd(awaitJob(cluster, JobKind.CREATE_VM, JobState.DONE));
      Instant soon = cluster.leader().machine().wall().plusSeconds(120);
      VolumeJobsTest.start(
          cluster,
          new ScheduleVerify(
              VOLUME, Optional.of(new VerifyState.VerifySchedule(Duration.ofDays(30), soon))));
    }
    awaitJob(cluster, kind, JobState.RUNNING);
    cluster.losePower(cluster.leader().machine(), Duration.ofMillis(100));
    cluster.pacer.advance(Duration.ofSeconds(30));

    awaitJob(cluster, kind, JobState.DONE);
    advanceUntil(
        cluster,
        record ->
            record.backups().size() == 3
                && record.backups().stream()
                    .allMatch(status -> status.test().filter(test -> test.passed()).isPresent()));
    VolumeJobsTest.awaitEnd(cluster);
    assertThat(cluster.world.storage().violations()).isEmpty();
    assertThat(cluster.record().jobs()).allMatch(job -> job.author().startsWith("had@"));
    assertThat(cluster.record().backups())
        .filteredOn(status -> status.subject().name().equals("web"))
        .singleElement()
        .matches(status ->
            cluster.world.storage().repository().isComplete(status.last().orElseThrow(), 1));
  }

  private static ScriptedCluster awaitJob(ScriptedCluster cluster, JobKind kind, JobState state) {
    advanceUntil(
        cluster,
        record ->
            record.jobs().stream()
                .anyMatch(job -> job.plan().kind() == kind && job.state() == state));
    return cluster;
  }

  private static void advanceUntil(ScriptedCluster cluster, Predicate<ClusterRecord> done) {
    while (cluster.health.leader().isEmpty() || !done.test(cluster.record())) {
      assertThat(cluster.world.timeline().now()).isLessThan(Duration.ofMinutes(45));
      cluster.pacer.advance(Duration.ofMillis(200));
    }
  }
}
