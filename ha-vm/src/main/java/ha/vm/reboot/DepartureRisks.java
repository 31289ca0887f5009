package ha.vm.reboot;

import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.VerdictAnswer;
import ha.api.VerdictQuestion;
import ha.jobs.ClusterApi;
import ha.model.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The verdict's faults for the VMs that a server's shutdown is about to move. */
public record DepartureRisks(NodeName self, ClusterApi cluster) {
  /** Empty if the leader does not answer in time, because nothing may block a shutdown. */
  public List<String> within(Duration limit) throws InterruptedException {
    FutureTask<ClusterStatus> status = new FutureTask<>(() -> cluster.ask(Endpoints.STATUS));
    Thread.startVirtualThread(status);
    try {
      return status
          .get(limit.toMillis(), TimeUnit.MILLISECONDS)
          .protection()
          .map(this::in)
          .orElse(List.of());
    } catch (ExecutionException | TimeoutException e) {
      status.cancel(true);
      return List.of();
    }
  }

  List<String> in(ClusterProtection protection) {
    return protection.vms().stream()
        .filter(vm -> vm.node().equals(Optional.of(self)))
        .flatMap(vm ->
            Stream.of(VerdictQuestion.MIGRATION, VerdictQuestion.NETWORK)
                .map(vm::answer)
                .filter(VerdictAnswer::showsFault)
                .limit(1)
                .map(answer -> "this shutdown may interrupt " + vm.vm() + ": " + answer.cause()))
        .toList();
  }
}
