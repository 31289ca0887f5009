package ha.setup;

import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import ha.setup.preflight.SetupCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Answers that an interrupted {@code hactl init} proposes again. Never holds a password. */
final class SavedAnswers {
  private final Path file;
  private final Map<String, String> answers = new TreeMap<>();

  SavedAnswers(Path file) {
    this.file = file;
    OptionalFiles.bytes(file).stream()
        .flatMap(bytes -> new String(bytes, StandardCharsets.UTF_8).lines())
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2 && !pair[1].isEmpty())
        .forEach(pair -> answers.put(pair[0], pair[1]));
  }

  Optional<String> of(String question) {
    return Optional.ofNullable(answers.get(question));
  }

  void save(String question, String answer) throws SetupFailure {
    answers.put(question, answer);
    try {
      PrivateFiles.replace(
          file,
          answers.entrySet().stream()
              .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
              .collect(Collectors.joining()));
    } catch (IOException e) {
      throw new SetupFailure(
          SetupCode.SETUP_FILE_ERROR,
          "cannot write " + file + ": " + e.getMessage(),
          "run the command as root");
    }
  }

  void delete() throws SetupFailure {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new SetupFailure(
          SetupCode.SETUP_FILE_ERROR,
          "cannot delete " + file + ": " + e.getMessage(),
          "run the command as root");
    }
  }
}
