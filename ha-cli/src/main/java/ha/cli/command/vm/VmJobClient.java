package ha.cli.command.vm;

import ha.api.ApiError.Kind;
import ha.api.RequestError;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestOutcome;
import ha.cli.command.volume.JobFollower;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import java.util.List;
import java.util.Optional;

/** Runs a job for a command that has the options and the JSON output of a configuration change. */
record VmJobClient(Context context, RequestOptions options, PreviewOptions preview) {
  JobStarter starter() {
    return new JobStarter(context, JobOptions.of(options, preview));
  }

  /** Checks the request, and returns the configuration after it. Empty before format 7. */
  Optional<String> plannedYaml(VolumeRequest request) {
    try {
      return starter().send(request, true).yaml();
    } catch (CommandFailure e) {
      if (e.error().is(RequestError.UPGRADE_REQUIRED)
          || (preview.dryRun() && e.error().kind() == Kind.DENIED)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  int run(VolumeRequest request) {
    return starter()
        .send(request, false)
        .job()
        .map(job ->
            options.waits()
                ? new JobFollower(context).outcome(job, options.timeout())
                : new RequestOutcome(
                    true, false, "job " + job.id() + " has started", "", List.of()))
        .orElseGet(() -> new RequestOutcome(true, true, "no changes", "", List.of()))
        .show(context);
  }
}
