package ha.setup.preflight;

import ha.agents.Tools;
import ha.agents.command.CommandJournal;
import ha.agents.command.CommandOutcome;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.host.ToolQuery;
import ha.model.system.OptionalFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The files and programs that preflight checks read.
 *
 * @param root the host's root directory
 * @param commands runs the host's programs
 */
record FactSource(Path root, Commands commands) {
  /** For each program. A loaded host can take many seconds to start one. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The exit code of {@code setsid} for a missing program. */
  private static final int NOT_FOUND = 127;

  /** A program gave no usable output. */
  static final class ToolFailure extends Exception {
    private final String remedy;

    ToolFailure(String cause, String remedy) {
      super(cause);
      this.remedy = remedy;
    }

    String remedy() {
      return remedy;
    }

    /** The issue for a check that needed the program. */
    PreflightIssue skipped(String subject) {
      return PreflightIssue.unseen(
          SetupCode.CHECK_SKIPPED, "cannot check " + subject + ": " + getMessage(), remedy);
    }
  }

  /** The local host. */
  static FactSource here() {
    return new FactSource(Path.of("/"), CommandRunner.system(CommandJournal.none()));
  }

  /** A file by its absolute path. */
  Path at(String path) {
    return root.resolve(path.substring(1));
  }

  /** A file by its absolute path. */
  Path at(Path path) {
    return at(path.toAbsolutePath().normalize().toString());
  }

  /** A file's text without the white space at its ends; empty if it cannot be read. */
  Optional<String> text(Path file) {
    return OptionalFiles.bytes(file).map(all -> new String(all, StandardCharsets.UTF_8).strip());
  }

  /** As {@link #text(Path)}, for an absolute path under the root. */
  Optional<String> text(String file) {
    return text(at(file));
  }

  /** The sorted entries of a directory; empty if it cannot be read. */
  List<Path> in(Path directory) {
    return OptionalFiles.entries(directory, "*").stream().sorted().toList();
  }

  /** As {@link #in(Path)}, for an absolute path under the root. */
  List<Path> in(String directory) {
    return in(at(directory));
  }

  /** A program's complete output; empty if it is not there, fails or takes too long. */
  Optional<String> says(String program, String... words) {
    try {
      return Optional.of(output(program, words));
    } catch (ToolFailure e) {
      return Optional.empty();
    }
  }

  /** A program's complete output, for callers that report why there is none. */
  String output(String program, String... words) throws ToolFailure {
    String line = program + " " + String.join(" ", words);
    String retry = "repeat the command when the host is less busy";
    String byHand = "run this command to see the error: " + line;
    CommandOutcome outcome;
    try {
      outcome =
          commands.run(
              Tools.command(program, words).forParsing(), MonoClock.SYSTEM.now().plus(TIMEOUT));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ToolFailure(program + " was interrupted", "repeat the command");
    }
    return switch (outcome) {
      case CommandOutcome.Exited e when e.code() == 0 -> e.output();
      case CommandOutcome.Exited e when e.code() == NOT_FOUND -> throw notInstalled(program);
      case CommandOutcome.Exited e ->
          throw new ToolFailure(
              program + " exited with code " + e.code() + Tools.said(e.output()), byHand);
      case CommandOutcome.Signalled e ->
          throw new ToolFailure(program + " was killed by signal " + e.signal(), byHand);
      case CommandOutcome.Expired _ ->
          throw new ToolFailure(program + " timed out after " + TIMEOUT.toSeconds() + " s", retry);
      case CommandOutcome.NotStarted e when e.passes() -> throw new ToolFailure(e.reason(), retry);
      case CommandOutcome.NotStarted _ -> throw notInstalled(program);
    };
  }

  private static ToolFailure notInstalled(String program) {
    return new ToolFailure(
        program + " is not installed",
        program.equals("ip")
            ? "apt install iproute2, or dnf install iproute"
            : "install the package that contains " + program);
  }

  <T> T query(ToolQuery<T> query) throws ToolFailure {
    return query
        .reader()
        .apply(
            output(
                query.words().getFirst(), query.words().stream().skip(1).toArray(String[]::new)));
  }
}
