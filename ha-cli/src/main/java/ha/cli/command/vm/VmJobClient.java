package ha.cli.command.vm;

import ha.api.ApiError.Kind;
import ha.api.Endpoints;
import ha.api.Queries;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestOutcome;
import ha.cli.command.volume.JobFollower;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobPreview;
import ha.cli.command.volume.JobStarter;
import ha.model.job.Job;
import java.util.List;
import java.util.Optional;

/** Runs a job for a command that has the options and the JSON output of a configuration change. */
record VmJobClient(Context context, RequestOptions options, PreviewOptions preview) {
  JobStarter starter() {
    return new JobStarter(context, JobOptions.of(options, preview));
  }

  /** Checks the request, and returns its preview. Empty if the user may not start jobs. */
  Optional<JobAnswer> planned(VolumeRequest request) {
    try {
      return Optional.of(starter().send(request, true)).filter(answer -> answer.yaml().isPresent());
    } catch (CommandFailure e) {
      if (preview.dryRun() && e.error().kind() == Kind.DENIED) {
        return Optional.empty();
      }
      throw e;
    }
  }

  int run(VolumeRequest request, JobAnswer planned) {
    Session session = new Session(context);
    String cursor =
        session
            .ask(Endpoints.PROGRESS, new Queries.OfProgress(Optional.empty(), Optional.empty()))
            .cursor();
    JobAnswer answer =
        options.yes()
            ? starter().send(request, false)
            : starter().sendAsPreviewed(request, planned);
    Job job = answer.job().orElseThrow();
    RequestOutcome end =
        options.waits()
            ? new JobFollower(context).outcome(job, options.timeout())
            : new RequestOutcome(
                true, false, "job " + job.id() + " has started", cursor, List.of());
    RequestOutcome outcome =
        new RequestOutcome(
            end.ok(),
            end.settled(),
            end.text(),
            cursor,
            options.waits() ? session.status().errors() : List.of());
    return outcome.show(context, JobPreview.of(outcome, answer));
  }
}
