package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.RequestError;
import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.api.VerdictResult;
import ha.api.VmVerdict;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.message.Fix;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VmTokenRequestsTest {
  private static final NodeName ALICE = new NodeName("alice");

  private static VmVerdict verdict(String vm, VerdictReason... reasons) {
    var answer =
        new VerdictAnswer(
            VerdictQuestion.FAILOVER, VerdictResult.NO, Optional.empty(), List.of(reasons));
    return new VmVerdict(new ResourceId(vm), Optional.of(ALICE), List.of(answer));
  }

  @Test
  void aRefusalNamesNoOtherVm() {
    ApiError error =
        VmTokenRequests.withoutOtherVms(
                ApiReply.failed(
                    RequestError.OTHER_VM_INTERRUPTED,
                    "payroll would stop",
                    Fix.hactl("stop", "payroll")))
            .read(ApiError.class);

    assertThat(error.is(RequestError.OTHER_VM_INTERRUPTED)).isTrue();
    assertThat(error.toString()).contains("another VM").doesNotContain("payroll");
  }

  @Test
  void theStatusHasOnlyTheResultsForTheTokensVms() {
    VerdictReason reason = VerdictCode.FAILOVER_AT_RISK.reason("payroll uses the memory of bob");
    var all =
        new ClusterProtection(List.of(verdict("web", reason), verdict("payroll")), List.of(reason));
    var status =
        new ClusterStatus(
            Instant.EPOCH,
            "shop",
            ALICE,
            Optional.of(ALICE),
            Term.NONE,
            new ClusterStatus.QuorumStatus(true, 2, 2, 2, "", Optional.empty()),
            1,
            Optional.empty(),
            false,
            true,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.of(all));

    assertThat(VmTokenRequests.reduced(status, List.of(new ResourceId("web"))).protection())
        .contains(new ClusterProtection(List.of(verdict("web")), List.of()));
  }
}
