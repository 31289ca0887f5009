package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.json.Json;
import ha.simulation.cluster.VolumeWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A job's ID and locks depend on the earlier jobs, including an uncommitted one. */
final class ConcurrentJobsTest {
  @Test
  void theSecondSubmissionWaitsForTheCommitOfTheFirst() {
    ScriptedCluster cluster = new ScriptedCluster(1, 2, VolumeJobsTest::small);
    cluster.world.machines().forEach(host -> host.setDiskDelay(Duration.ofSeconds(1)));
    List<ApiReply> replies = new ArrayList<>();
    for (VolumeWorkload vm : List.of(VolumeWorkload.VM, VolumeWorkload.SECOND_VM)) {
      String job = Json.text(vm.job(cluster.world.blueprint().nodes()));
      cluster.leader().call(ApiCall.to(Endpoints.SUBMIT_JOB, job, "root@alice"), replies::add);
    }
    cluster.await("both replies", () -> replies.size() == 2);

    assertThat(replies).allMatch(ApiReply::succeeded);
    assertThat(cluster.record().jobs()).hasSize(2);
  }
}
