package ha.cli.command.volume;

import ha.api.Endpoints;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.JobList;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.model.job.Job;
import ha.model.message.Fix;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl jobs}. */
@Command(
    name = "jobs",
    description = "List, follow or cancel jobs, such as the creation of a volume.")
public final class JobsCommand implements Callable<Integer> {
  private final Context context;

  public JobsCommand(Context context) {
    this.context = context;
  }

  public CommandLine group() {
    return new CommandLine(this)
        .addSubcommand(new ListJobsCommand())
        .addSubcommand(new ShowJobCommand())
        .addSubcommand(new WaitJobCommand())
        .addSubcommand(new CancelJobCommand());
  }

  @Override
  public Integer call() {
    JobList list = jobs();
    context.show(list, page -> JobView.list(page, list, context.now()));
    return ExitCode.OK;
  }

  private JobList jobs() {
    return new Session(context).ask(Endpoints.JOBS);
  }

  private static Job find(JobList jobs, long id) {
    return jobs.job(id)
        .orElseThrow(() ->
            new CommandFailure(
                VolumeError.NO_SUCH_JOB, "there is no job " + id, Fix.hactl("jobs")));
  }

  @Command(
      name = "list",
      description = "List the active jobs and the latest finished jobs. This is the default.")
  final class ListJobsCommand implements Callable<Integer> {
    @Override
    public Integer call() {
      return JobsCommand.this.call();
    }
  }

  @Command(name = "show", description = "Show the steps and the result of a job.")
  final class ShowJobCommand implements Callable<Integer> {
    @Parameters(paramLabel = "ID", description = "Number of the job.")
    private long id;

    @Override
    public Integer call() {
      JobList jobs = jobs();
      Job job = find(jobs, id);
      context.show(
          job,
          page -> {
            JobView.show(page, job, context.now());
            JobView.queued(job, jobs).ifPresent(page::add);
          });
      return ExitCode.OK;
    }
  }

  @Command(
      name = "wait",
      description = "Follow a job until it ends. Exits with code 1 if it did not succeed.")
  final class WaitJobCommand implements Callable<Integer> {
    @Parameters(paramLabel = "ID", description = "Number of the job.")
    private long id;

    @Override
    public Integer call() {
      return new JobFollower(context).follow(find(jobs(), id));
    }
  }

  @Command(
      name = "cancel",
      description = "Stop a job, and undo its changes if that is still possible.")
  final class CancelJobCommand implements Callable<Integer> {
    @Parameters(paramLabel = "ID", description = "Number of the job.")
    private long id;

    @Option(
        names = "--force",
        description = "End a job that waits for a permanently lost node, without undoing anything.")
    private boolean force;

    @Override
    public Integer call() {
      Job job = new Session(context).ask(Endpoints.CANCEL_JOB, new JobCancel(id, force));
      String text =
          job.state().isActive()
              ? "job " + id + " is being canceled. To follow it, run: hactl jobs wait " + id
              : "job " + id + " has ended, and its completed steps remain";
      context.show(
          job,
          page -> {
            page.add(Line.GOOD, text);
            if (job.hasBegunOverwrite()) {
              page.add(
                  Line.WARNING,
                  "the disks may be half written, and cannot be used until you repeat the rollback"
                      + " or restore");
            }
          });
      return ExitCode.OK;
    }
  }
}
