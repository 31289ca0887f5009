package ha.setup.survey;

import ha.agents.Tools;
import ha.agents.command.CommandJournal;
import ha.agents.command.CommandOutcome;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.system.OptionalFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Where a look at a machine gets its facts from.
 *
 * @param root of its files
 * @param commands runs its programs
 */
record FactSource(Path root, Commands commands) {
  /** Of every program that is asked. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** This machine. */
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

  /** The same of a file by its absolute path. */
  Optional<String> text(String file) {
    return text(at(file));
  }

  /** What is in a directory, by name; nothing if it cannot be read. */
  List<Path> in(Path directory) {
    return OptionalFiles.entries(directory, "*").stream().sorted().toList();
  }

  /** The same of a directory by its absolute path. */
  List<Path> in(String directory) {
    return in(at(directory));
  }

  /** What a program says; empty if it is not there, fails or takes too long. */
  Optional<String> says(String program, String... words) {
    try {
      return commands.run(Tools.command(program, words), MonoClock.SYSTEM.now().plus(PATIENCE))
                  instanceof CommandOutcome.Exited exited
              && exited.code() == 0
          ? Optional.of(exited.output())
          : Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
