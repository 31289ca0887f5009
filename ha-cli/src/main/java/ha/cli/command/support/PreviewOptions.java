package ha.cli.command.support;

import picocli.CommandLine.Option;

/** Options of the commands that preview a configuration before they apply it. */
public final class PreviewOptions {
  @Option(
      names = {"-n", "--dry-run"},
      description = "Show the diff and the planned actions, but change nothing.")
  private boolean dryRun;

  @Option(
      names = "--strict",
      description = "If the preview predicts a failure, change nothing and exit with code 1.")
  private boolean strict;

  public boolean dryRun() {
    return dryRun;
  }

  public boolean strict() {
    return strict;
  }
}
