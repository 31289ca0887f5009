package ha.vm.reboot;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterProtection;
import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictResult;
import ha.api.VmVerdict;
import ha.jobs.ClusterApi;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class DepartureRisksTest {
  private static final NodeName ALICE = new NodeName("alice");

  private final CompletableFuture<Object> reply = new CompletableFuture<>();
  private final DepartureRisks risks =
      new DepartureRisks(
          ALICE,
          (ClusterApi)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {ClusterApi.class},
                  (_, _, _) -> reply.get()));

  private static VmVerdict failing(String vm, NodeName node, VerdictQuestion failed) {
    return new VmVerdict(
        new ResourceId(vm),
        Optional.of(node),
        Stream.of(VerdictQuestion.values())
            .map(question ->
                new VerdictAnswer(
                    question,
                    question == failed ? VerdictResult.NO : VerdictResult.NOT_VERIFIED,
                    Optional.empty(),
                    List.of(VerdictCode.NO_SPARE_SERVER.reason("cause"))))
            .toList());
  }

  @Test
  void namesOnlyTheOwnVmsThatTheMoveWouldHarm() {
    var vms =
        List.of(
            failing("web", ALICE, VerdictQuestion.MIGRATION),
            failing("db", ALICE, VerdictQuestion.RESTORE),
            failing("mail", new NodeName("bob"), VerdictQuestion.MIGRATION));
    assertThat(risks.in(new ClusterProtection(vms, List.of())))
        .containsExactly("this shutdown may interrupt web: cause");
  }

  @Test
  @Timeout(60)
  void aLeaderThatHangsDoesNotBlockTheShutdown() throws InterruptedException {
    assertThat(risks.within(Duration.ofMillis(10))).isEmpty();
  }
}
