package ha.jobs;

import ha.api.Refusal;
import ha.model.job.Job;
import ha.model.vm.VmOperation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives all conflicts between jobs from what their types read and change. */
public record JobLocks(JobTypes types, List<Job> jobs) {
  enum Access {
    READ,
    URGENT_READ,
    CHANGE
  }

  private record Claim(LockScope scope, Object name, Access access) {
    boolean conflictsWith(Claim other) {
      return scope.equals(other.scope)
          && name.equals(other.name)
          && (access == Access.CHANGE || other.access == Access.CHANGE);
    }

    boolean isAwaitedBy(Job job) {
      return scope instanceof LockScope.Queueing queue
          && job.step().filter(step -> step.action() == queue.gate()).isPresent();
    }
  }

  /** For a planner, so that it does not report the half-done work of another job as a problem. */
  public void requireFree(LockScope scope, Object name) throws Refusal {
    requireFree(new Claim(scope, name, Access.CHANGE));
  }

  private void requireFree(Claim wanted) throws Refusal {
    for (Job other : jobs) {
      if (wanted.scope() instanceof LockScope.Refusing scope
          && claims(other).anyMatch(wanted::conflictsWith)) {
        throw scope.refusal().apply(other);
      }
    }
  }

  /**
   * Refuses a new job that conflicts with an active one. Returns the lock that the controller must
   * see.
   */
  Optional<VmOperation> acquire(Job job) throws Refusal {
    for (Claim claim : claims(job).toList()) {
      requireFree(claim);
    }
    return job.plan()
        .target()
        .filter(_ -> types.owners(job.plan()).anyMatch(type -> type.blocksMigration))
        .map(target -> new VmOperation.JobLock(target.name(), job.id()));
  }

  /** The active job that changes this volume, VM or other thing. */
  public Optional<Job> changer(LockScope scope, Object name) {
    Claim reading = new Claim(scope, name, Access.READ);
    return jobs.stream().filter(job -> claims(job).anyMatch(reading::conflictsWith)).findFirst();
  }

  /** The oldest job for which {@code job} waits at its current step. */
  public Optional<Job> blocker(Job job) {
    List<Claim> awaited = claims(job).filter(claim -> claim.isAwaitedBy(job)).toList();
    return jobs.stream()
        .filter(other -> other.id() != job.id())
        .filter(other -> awaited.stream().anyMatch(wanted -> isAhead(other, job, wanted)))
        .findFirst();
  }

  private boolean isAhead(Job other, Job job, Claim wanted) {
    return claims(other)
        .filter(wanted::conflictsWith)
        .anyMatch(held -> {
          boolean hasBegun = !held.isAwaitedBy(other);
          return wanted.access() == Access.URGENT_READ
              ? hasBegun
              : other.id() < job.id() || (hasBegun && held.access() == Access.URGENT_READ);
        });
  }

  private Stream<Claim> claims(Job job) {
    return types
        .owners(job.plan())
        .filter(_ -> job.state().isActive())
        .flatMap(type -> type.locks.entrySet().stream())
        .flatMap(lock ->
            lock.getKey().usedBy().apply(job).stream()
                .map(name -> new Claim(lock.getKey(), name, lock.getValue())));
  }
}
