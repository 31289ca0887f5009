package ha.cli.command;

import picocli.CommandLine.Option;

/** Options of the commands that preview a configuration before they apply it. */
final class PreviewOptions {
  @Option(
      names = {"-n", "--dry-run"},
      description = "Only show what it would change and cause.")
  private boolean dryRun;

  @Option(
      names = "--strict",
      description = "If the preview predicts a failure, change nothing and exit with code 1.")
  private boolean strict;

  boolean dryRun() {
    return dryRun;
  }

  boolean strict() {
    return strict;
  }
}
