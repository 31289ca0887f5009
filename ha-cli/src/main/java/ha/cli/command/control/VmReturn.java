package ha.cli.command.control;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.ReplicaSet;
import ha.api.ResourceStatus;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.support.Verdict;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.job.Job;
import ha.model.job.JobState;
import ha.model.job.MigrationDetail;
import ha.vm.move.VmMarks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits while the VMs return after a standby. It does not wait for a resynchronization, which can
 * take hours. The return does not depend on this command.
 *
 * @param timeout absent: the command waits for as long as VMs migrate
 */
record VmReturn(Context context, NodeName node, Optional<Duration> timeout) {
  private static final Duration POLL = Duration.ofMillis(500);

  /** A server that has just joined gets no VM for a minute. */
  private static final Duration MAX_IDLE = Duration.ofSeconds(90);

  Verdict await(ClusterStatus first) {
    Session session = new Session(context);
    String ready = node + " can run resources again";
    List<String> vms =
        first.vms().isEmpty()
            ? List.of()
            : session.attempt(Endpoints.ATTRIBUTES).done().map(this::pending).orElse(List.of());
    if (vms.isEmpty()) {
      return new Verdict(true, ready);
    }
    if (!context.json()) {
      context.print(context.page().add("returning " + Phrases.all(vms) + " to " + node));
    }
    long began = System.nanoTime();
    long active = began;
    List<String> left = vms;
    while (!left.isEmpty()) {
      LockSupport.parkNanos(POLL.toNanos());
      // Either query can fail during a leader election.
      Optional<NodeAttributes> attributes = session.attempt(Endpoints.ATTRIBUTES).done();
      Optional<ClusterStatus> status = session.attempt(Endpoints.STATUS).done();
      left = attributes.map(this::pending).orElse(left);
      boolean busy = status.filter(now -> now.leader().isPresent() && !now.settled()).isPresent();
      active = busy ? System.nanoTime() : active;
      boolean postponed =
          (!busy && attributes.filter(this::isResyncPending).isPresent())
              || status.filter(ClusterStatus::maintenance).isPresent()
              || hasPassed(MAX_IDLE, active)
              || timeout.filter(limit -> hasPassed(limit, began)).isPresent();
      if (postponed && !left.isEmpty()) {
        return new Verdict(
            true,
            "%s; %s will return when the server is ready and the replicas are in sync. To follow that, run: hactl jobs"
                .formatted(ready, Phrases.all(left)));
      }
    }
    return result(session, ready, vms);
  }

  private Verdict result(Session session, String ready, List<String> vms) {
    List<String> elsewhere =
        session.status().vms().stream()
            .filter(vm -> vm.activeNode().filter(other -> !other.equals(node)).isPresent())
            .map(ResourceStatus::id)
            .map(Object::toString)
            .filter(vms::contains)
            .toList();
    if (elsewhere.isEmpty()) {
      return new Verdict(true, ready + ", and its VMs are back");
    }
    String stay = ready + ", but " + Phrases.all(elsewhere) + " did not return";
    return session.ask(Endpoints.JOBS).jobs().reversed().stream()
        .filter(this::isReturn)
        .findFirst()
        .filter(job -> job.state() == JobState.FAILED)
        .map(job -> new Verdict(false, stay + ": " + job.cause()))
        .orElseGet(() -> new Verdict(true, stay + ". For the reason, run: hactl history"));
  }

  private boolean isReturn(Job job) {
    return job.plan()
        .detail(MigrationDetail.class)
        .flatMap(MigrationDetail::home)
        .equals(Optional.of(node));
  }

  private List<String> pending(NodeAttributes attributes) {
    return VmMarks.HOME.on(node, attributes.nodes());
  }

  private boolean isResyncPending(NodeAttributes attributes) {
    return ReplicaSet.all(attributes).values().stream()
        .anyMatch(volume -> volume.on(node).isPresent() && !volume.isHealthy());
  }

  private static boolean hasPassed(Duration time, long startNanos) {
    return Duration.ofNanos(System.nanoTime() - startNanos).compareTo(time) > 0;
  }
}
