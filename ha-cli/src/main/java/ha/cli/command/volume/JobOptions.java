package ha.cli.command.volume;

import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import picocli.CommandLine.Option;

/** The options of every command that starts a job. */
public final class JobOptions {
  @Option(
      names = "--dry-run",
      description = "Check the nodes and show the steps, but change nothing.")
  boolean dryRun;

  @Option(names = "--no-wait", description = "Return as soon as the job has started.")
  boolean noWait;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation. This does not replace --confirm.")
  boolean yes;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Reason for the change, recorded in the history.")
  String reason = "";

  public boolean dryRun() {
    return dryRun;
  }

  public boolean noWait() {
    return noWait;
  }

  public boolean yes() {
    return yes;
  }

  /** For a command that can also change the configuration directly. */
  public static JobOptions of(RequestOptions request, PreviewOptions preview) {
    JobOptions options = new JobOptions();
    options.dryRun = preview.dryRun();
    options.noWait = !request.waits();
    options.reason = request.reason();
    return options;
  }
}
