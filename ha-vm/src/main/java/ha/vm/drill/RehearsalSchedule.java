package ha.vm.drill;

import ha.api.job.VolumeRequest;
import ha.jobs.JobSchedule;
import ha.model.WallClock;
import ha.model.definition.Definitions;
import ha.model.event.ClusterEvents;
import ha.model.job.Job;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.job.RehearsalResult;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Rehearsals;
import ha.vm.reboot.PatchRehearsal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides when the leader starts a rehearsal. */
record RehearsalSchedule(Definitions definitions, ClusterRecord record, Instant now) {
  static final JobSchedule SCHEDULE =
      new JobSchedule(
          "rehearsals",
          Duration.ofSeconds(30),
          Duration.ofMinutes(1),
          JobSchedule.PerCheck.ONE_REQUEST,
          (definitions, record) ->
              !definitions.vms().isEmpty() || PatchRehearsal.waiting(record).isPresent(),
          state ->
              new RehearsalSchedule(state.definitions(), state.record(), state.now())
                  .reason().stream()
                      .map(reason ->
                          new JobSchedule.DueRequest(
                              new VolumeRequest.Rehearse(), reason, "rehearsal"))
                      .toList(),
          /* duringServerJobs= */ true);

  private static final Duration AFTER_SETUP = Duration.ofDays(1);
  private static final Duration AFTER_PASS = Duration.ofDays(7);
  private static final Duration AFTER_SKIP = Duration.ofHours(1);
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(15);
  private static final int MAX_DOUBLINGS = 4;

  /** Empty if no rehearsal is due. */
  Optional<String> reason() {
    if (Rehearsals.active(record).isPresent()) {
      return Optional.empty();
    }
    Optional<RehearsalResult> latest = Rehearsals.latest(definitions, record);
    Optional<Job> patch = PatchRehearsal.waiting(record);
    if (patch.isPresent()) {
      return patch
          .filter(job -> latest.stream().noneMatch(one -> PatchRehearsal.isFor(job, one, now)))
          .map(Job::label);
    }
    Optional<RehearsalResult> completed = Rehearsals.completed(definitions, record);
    if (completed.filter(RehearsalResult::hasFailed).isPresent()) {
      return Optional.of("retry after a failure").filter(_ -> isOlder(latest, retryDelay()));
    }
    boolean due =
        Rehearsals.isScheduled(definitions)
            && hasPassed(
                record.revisions().getFirst().at(), latest.isEmpty() ? AFTER_SETUP : Duration.ZERO)
            && (completed.isPresent() || !wasJustUpgraded())
            && isOlder(completed, AFTER_PASS)
            && isOlder(latest, AFTER_SKIP);
    return Optional.of("weekly schedule").filter(_ -> due);
  }

  /** The schedule may be a new default, whose first rehearsal must not overlap with the upgrade. */
  private boolean wasJustUpgraded() {
    return record.history().stream()
        .filter(event -> event.is(ClusterEvents.FormatRaised.class))
        .anyMatch(event ->
            event.at().isAfter(record.revisions().getFirst().at())
                && !hasPassed(event.at(), AFTER_SETUP));
  }

  /** Grows, so that a lasting failure does not displace all other jobs and events. */
  private Duration retryDelay() {
    long failures =
        record.jobs().reversed().stream()
            .filter(job -> job.plan().kind() == JobKind.REHEARSAL)
            .takeWhile(job -> job.state() != JobState.DONE)
            .count();
    return AFTER_FAILURE.multipliedBy(1L << Math.clamp(failures - 1, 0, MAX_DOUBLINGS));
  }

  private boolean isOlder(Optional<RehearsalResult> result, Duration age) {
    return result.stream().allMatch(one -> hasPassed(one.at(), age));
  }

  private boolean hasPassed(Instant start, Duration time) {
    return !now.isBefore(start.plus(time)) || WallClock.isInFuture(start, now);
  }
}
