package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Queries;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeRequest;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.job.JobState;
import ha.model.ledger.Revision;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The replacement of a dead server, with the real leader and its schedules. */
@Slow
final class ReplacementJobTest {
  private final ScriptedCluster cluster = VmJobsTest.prepared(VmJobsTest.VmTask.REMOVE, 1);
  private final Machine alice = cluster.world.machine(0);
  private final Machine bob = cluster.world.machine(1);
  private final long id;

  ReplacementJobTest() {
    cluster.awaitHealth();
    bob.breakDown();
    cluster.pacer.advance(Duration.ofMinutes(2));
    id =
        VolumeJobsTest.start(cluster, new VolumeRequest.ReplaceServer(bob.name(), Optional.empty()))
            .id();
  }

  @Test
  void theJobOutlastsTheLeaderAndFinishesWhenTheServerHasJoined() {
    cluster.losePower(alice, Duration.ZERO);
    cluster.pacer.advance(Duration.ofMinutes(5));
    assertThat(status()).contains("replacement-pending", "is waiting for the new server");

    cluster.world.storage().loseDisk(bob.name());
    cluster.world.storage().acceptScheduledJobs();
    bob.repair();
    bob.powerOn();
    cluster.await(
        "the job's end", () -> cluster.health.leader().isPresent() && !job().state().isActive());

    assertThat(job().state()).isEqualTo(JobState.DONE);
    assertThat(cluster.record().jobs())
        .filteredOn(job -> job.plan().kind() == JobPlan.JobKind.REPLICATE)
        .extracting(Job::state)
        .containsExactly(JobState.DONE);
    assertThat(status()).doesNotContain("replacement-pending");
    cluster.awaitHealth();
  }

  @Test
  void aServerWithoutItsVoteKeepsTheJobFromBeingCanceled() {
    Revision base = cluster.record().revision().orElseThrow();
    String yaml = base.yaml().replace("bob", "dora").replaceAll("(dora: .*)votes: 1", "$1votes: 0");
    var request = new VolumeRequest.AdmitSuccessor(new NodeName("dora"), base.number(), yaml);

    ApiReply reply =
        cluster.ask(
            Endpoints.SUBMIT_JOB,
            new JobSubmission(new JobRequest(request, false, ""), List.of(), new TreeMap<>()));
    cluster.pacer.advance(Duration.ofMinutes(1));

    assertThat(reply.succeeded()).as(reply.body()).isTrue();
    assertThat(status()).contains("is waiting until dora is a member with a vote");
    assertThat(cluster.ask(Endpoints.CANCEL_JOB, new JobCancel(id, false)).body())
        .contains("job-not-cancelable");
  }

  private Job job() {
    return cluster.record().job(id).orElseThrow();
  }

  private String status() {
    return cluster.ask(Endpoints.STATUS, new Queries.All()).body();
  }
}
