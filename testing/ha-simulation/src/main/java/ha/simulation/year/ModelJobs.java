package ha.simulation.year;

import ha.api.Refusal;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReply;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.core.api.config.JobFeatures;
import ha.jobs.JobDecision;
import ha.jobs.JobLeader;
import ha.jobs.JobSchedule;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.key.Spelling;
import ha.model.ledger.LedgerEntry;
import ha.simulation.world.Counters;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Drives the job engine and the schedules, and skips the time in which nothing happens. */
final class ModelJobs {
  /** The real schedules are checked more often, which matters little beside jobs of hours. */
  private static final Duration TICK = Duration.ofHours(1);

  private record Work(Job.StepId step, NodeName node) {}

  private final ReferenceCluster cluster;
  private final ModelSteps steps;
  private final Counters counters;
  private final Map<Work, Instant> ends = new LinkedHashMap<>();

  ModelJobs(ReferenceCluster cluster, ModelSteps steps, Counters counters) {
    this.cluster = cluster;
    this.steps = steps;
    this.counters = counters;
  }

  /** Does everything that is possible now, and moves on to the next event or the limit. */
  void advance(Instant limit) {
    ends.keySet().removeIf(work -> !cluster.members.contains(work.node()));
    runSteps();
    // A long step is followed by a few short ones, during which no schedule is due.
    if (!nextEvent().isBefore(cluster.now.plusSeconds(10))) {
      JobFeatures.ALL.schedules().forEach(this::check);
      runSteps();
    }
    cluster.now = Collections.min(List.of(nextEvent(), limit));
  }

  private Instant nextEvent() {
    return Stream.concat(ends.values().stream(), Stream.of(cluster.now.plus(TICK)))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private void check(JobSchedule schedule) {
    JobSchedule.ScheduleInput state = cluster.scheduleInput();
    if (!schedule.used().test(state.definitions(), state.record())) {
      return;
    }
    for (JobSchedule.DueRequest due : schedule.due().apply(state)) {
      boolean started = false;
      try {
        started = cluster.submit(due.request(), Job.DAEMON + cluster.leader()).job().isPresent();
      } catch (Refusal e) {
        counters.count("postponed: " + schedule.name());
      }
      if (started && schedule.perCheck() != JobSchedule.PerCheck.ALL) {
        return;
      }
    }
  }

  private void runSteps() {
    for (List<Job> before = List.of(); !before.equals(active()); ) {
      before = active();
      before.forEach(job -> runStep(cluster.record().job(job.id()).orElseThrow()));
    }
  }

  private List<Job> active() {
    return cluster.record().activeJobs().toList();
  }

  private void runStep(Job job) {
    if (job.waitingFor().isEmpty()) {
      report(job, cluster.leader(), new StepOutcome.StepReady());
    }
    for (NodeName node : job.waitingFor()) {
      Work work = new Work(job.stepId(), node);
      Instant end = ends.get(work);
      if (!cluster.members.contains(node)) {
        report(job, cluster.leader(), new StepOutcome.StepWatched());
      } else if (end == null) {
        if (report(job, node, new StepOutcome.StepReady()) == StepVerdict.PROCEED) {
          ends.put(work, cluster.now.plus(steps.begin(job)));
        }
      } else if (job.stopsAfterStep() && job.step().orElseThrow().action().isInterruptible()) {
        ends.remove(work);
        report(job, node, new StepOutcome.StepInterrupted());
      } else if (!end.isAfter(cluster.now)) {
        ends.remove(work);
        report(job, node, steps.finish(job, node));
      }
    }
  }

  private StepVerdict report(Job job, NodeName from, StepOutcome outcome) {
    JobDecision<StepReply> decision =
        new JobLeader(cluster.context()).report(new StepReport(job.stepId(), outcome), from);
    for (LedgerEntry entry : decision.entries()) {
      if (entry instanceof LedgerEntry.JobChanged change && !change.job().state().isActive()) {
        counters.count(Spelling.of(job.plan().kind()) + ": " + change.job().state().text());
      }
    }
    return cluster.commit(decision).verdict();
  }
}
