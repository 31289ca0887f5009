package ha.cli.command.volume;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.DiffView;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts a job, or shows what it would do, and follows it to its end.
 *
 * @param warnings the command's own, in addition to those of the leader
 */
public record JobStarter(Context context, JobOptions options, List<String> warnings) {
  public JobStarter(Context context, JobOptions options) {
    this(context, options, List.of());
  }

  public int run(VolumeRequest request) {
    return show(request, send(request, options.dryRun));
  }

  /** Shows a dry run, or follows the job. */
  public int show(VolumeRequest request, JobAnswer answer) {
    return show(request, answer, List.of());
  }

  private int show(VolumeRequest request, JobAnswer answer, List<String> shownWarnings) {
    Job job = answer.job().orElse(null);
    if (job == null) {
      context.show(
          answer,
          page -> JobPreview.warnings(page, answer, shownWarnings).add(Line.GOOD, "no changes"));
      return ExitCode.OK;
    }
    if (options.dryRun) {
      context.show(
          answer,
          page -> {
            JobView.plan(page, job.plan());
            DiffView.onto(page.gap(), answer.diff());
            JobPreview.onto(page.gap(), answer);
            page.gap()
                .add(Line.GOOD, "All checks passed. This was a dry run, so nothing was changed.");
          });
      return ExitCode.OK;
    }
    String started = JobView.started(job);
    if (options.noWait) {
      context.show(
          JobPreview.of(job, answer),
          page ->
              JobPreview.warnings(page, answer, shownWarnings)
                  .add(started + " To follow it, run: hactl jobs wait " + job.id()));
      return ExitCode.OK;
    }
    if (!context.json()) {
      Page page = context.page().add(started);
      if (request instanceof VolumeRequest.CreateVm) {
        job.plan().volumes().stream()
            .filter(volume -> volume.replicas().size() > 1)
            .forEach(volume -> page.add(replication(volume)));
      }
      context.print(JobPreview.warnings(page, answer, shownWarnings));
    }
    return new JobFollower(context).follow(job, ended -> JobPreview.of(ended, answer));
  }

  /** Reports that a command needs no job, with the same JSON as if the daemon had found that. */
  public static int unchanged(Context context, String text) {
    context.show(new JobAnswer(Optional.empty(), "", List.of()), page -> page.add(Line.GOOD, text));
    return ExitCode.OK;
  }

  private static String replication(ManagedVolume volume) {
    return volume.name()
        + " is replicated between "
        + Phrases.all(
            volume.replicas().stream().map(at -> at.address() + " (" + at.node() + ")").toList())
        + ".";
  }

  /**
   * Asks only after a dry run has shown that the job would be accepted.
   *
   * @param consequences shown before the warnings of the dry run
   */
  public int runConfirmed(VolumeRequest request, String question, String... consequences) {
    return runConfirmed(request, question, _ -> List.of(consequences));
  }

  /** For consequences that depend on the plan of the dry run. */
  public int runConfirmed(
      VolumeRequest request, String question, Function<JobAnswer, List<String>> consequences) {
    if (options.dryRun || options.yes) {
      return run(request);
    }
    JobAnswer preview = send(request, true);
    new Consent(context, false)
        .ask(
            page -> {
              consequences.apply(preview).forEach(text -> page.add(Line.WARNING, text));
              JobPreview.onto(page, preview);
            },
            question);
    return show(request, sendAsPreviewed(request, preview), preview.warnings());
  }

  /**
   * For a job that destroys data (safety rule S14). {@code given} is the value of {@code
   * --confirm}.
   */
  int runConfirmedByName(
      VolumeRequest request, ResourceId volume, @Nullable String given, String consequence) {
    return runConfirmedByName(request, "volume", volume, given, consequence);
  }

  public int runConfirmedByName(
      VolumeRequest request,
      String noun,
      ResourceId name,
      @Nullable String given,
      String consequence) {
    if (given != null) {
      confirmByName(context, noun, name, given, consequence);
    }
    if (given != null || options.dryRun) {
      return run(request);
    }
    JobAnswer preview = send(request, true);
    if (!context.json()) {
      context.print(JobPreview.onto(context.page(), preview));
    }
    confirmByName(context, noun, name, null, consequence);
    return show(request, sendAsPreviewed(request, preview), preview.warnings());
  }

  /** Fails unless the user repeats the name, with {@code --confirm} or at a prompt. */
  public static void confirmByName(
      Context context,
      String noun,
      ResourceId expected,
      @Nullable String given,
      String consequence) {
    String name = given;
    if (name == null) {
      if (!new Consent(context, false).canAsk()) {
        throw new CommandFailure(
            ApiError.Kind.REFUSED,
            CommandError.CONFIRMATION_REQUIRED,
            consequence,
            Fix.advice("to confirm, add --confirm " + expected));
      }
      context.print(context.page().add(Line.WARNING, consequence));
      name = context.ask("Type the name of the " + noun + " to continue: ");
    }
    if (!name.equals(expected.value())) {
      throw new CommandFailure(
          ApiError.Kind.REFUSED,
          CommandError.NOT_CONFIRMED,
          "'" + name + "' is not the name of the " + noun + "; nothing was changed");
    }
  }

  public JobAnswer send(VolumeRequest request, boolean dryRun) {
    return send(new JobRequest(request, dryRun, options.reason));
  }

  /** The leader refuses the job if its changes are no longer those of the preview. */
  public JobAnswer sendAsPreviewed(VolumeRequest request, JobAnswer preview) {
    return send(new JobRequest(request, false, options.reason, preview.preview()));
  }

  private JobAnswer send(JobRequest request) {
    return new Session(context).ask(Endpoints.START_JOB, request).plus(List.of(), warnings);
  }
}
