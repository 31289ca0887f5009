package ha.cli.command.server;

import ha.api.Endpoints;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.ControlC;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.text.Line;
import ha.model.job.Job;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.RehearsalResult;
import ha.model.ledger.Rehearsals;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** {@code hactl drill --rehearse}. It asks nothing, because it disturbs no other VM. */
record RehearsalRun(Context context, JobOptions options) {
  int start() {
    JobAnswer answer =
        new JobStarter(context, options).send(new VolumeRequest.Rehearse(), options.dryRun());
    Optional<Job> job = answer.job();
    if (options.dryRun()) {
      context.show(
          answer,
          page -> {
            job.ifPresent(
                planned -> planned.plan().steps().forEach(step -> page.add("  " + step.text())));
            answer.warnings().forEach(warning -> page.add(Line.WARNING, warning));
          });
      return ExitCode.OK;
    }
    if (options.noWait() && job.isPresent()) {
      context.show(
          job.get(),
          page ->
              page.add(
                  "The rehearsal has started. To follow it, run: hactl drill --rehearse --report"));
      return ExitCode.OK;
    }
    try (ControlC interrupt = new ControlC()) {
      job.ifPresent(started -> DrillCommand.await(context, started, interrupt::take));
    }
    return printResult();
  }

  int report() {
    new Session(context)
        .ask(Endpoints.JOBS).jobs().stream()
            .filter(job -> job.plan().kind() == JobKind.REHEARSAL)
            .forEach(job -> DrillCommand.await(context, job, () -> false));
    return printResult();
  }

  private int printResult() {
    Session session = new Session(context);
    RehearsalResult result =
        Rehearsals.latest(
                session.ask(Endpoints.STATUS).onlineServers(),
                session.ask(Endpoints.ATTRIBUTES).nodes())
            .orElseThrow(() ->
                new CommandFailure(
                    VolumeError.NO_SUCH_JOB, "no rehearsal has run yet", Rehearsals.RUN));
    boolean passed = result.outcome() == RehearsalResult.RehearsalOutcome.PASSED;
    context.show(
        result,
        page ->
            page.add(
                passed ? Line.GOOD : result.hasFailed() ? Line.BAD : Line.WARNING,
                result.at().truncatedTo(ChronoUnit.SECONDS) + ": " + result.text()));
    return passed ? ExitCode.OK : result.hasFailed() ? ExitCode.FAILED : ExitCode.CONDITION_FALSE;
  }
}
