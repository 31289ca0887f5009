package ha.core.call;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.ClusterStatus.Waiting;
import ha.api.RequestError;
import ha.api.StatusProblem;
import ha.core.api.status.NodeProblems;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.plan.Problem.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class Format10RepliesTest {
  @Test
  void anErrorGetsTheTextOfItsFixes() {
    ApiReply reply =
        ApiReply.failed(
            RequestError.UPGRADE_REQUIRED, "no", Fix.hactl("upgrade"), Fix.advice("wait"));

    assertThat(reply.body()).doesNotContain("remedy");
    assertThat(Format10Replies.of(reply).body())
        .isEqualTo(reply.body().replaceFirst("}$", ",\"remedy\":\"hactl upgrade; or wait\"}"));
  }

  @Test
  void aWaitForQuorumGetsItsWayOut() {
    var problem =
        StatusProblem.of(Severity.ERROR, new NodeProblems.WitnessSlow(new NodeName("carol")));
    var waiting = new Waiting(List.of(), Instant.EPOCH, "", Optional.of(problem));
    var quorum = new QuorumStatus(false, 1, 2, 3, "", Optional.of(waiting));

    ApiReply reply = Format10Replies.of(ApiReply.ok(quorum));

    assertThat(reply.body()).contains("\"remedy\":\"check the disk", "\"wayOut\":\"check the disk");
    assertThat(reply.read(QuorumStatus.class)).isEqualTo(quorum);
  }
}
