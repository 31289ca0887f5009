package ha.fencing;

import ha.testing.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and runs the external programs that some tests need. */
public final class Programs {
  private Programs() {}

  /** Skips the test, or fails it where CI=true, if the program is not installed. */
  public static void need(String program, String debianPackage) {
    boolean found = find(program).isPresent();
    String why = program + " is not installed (Debian package " + debianPackage + ")";
    Needs.that(found, why);
  }

  /** Also searches the sbin directories, which are not in every user's PATH. */
  private static Optional<String> find(String program) {
    return Stream.of("/usr/sbin", "/usr/bin", "/sbin", "/bin")
        .map(d -> Path.of(d).resolve(program))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst();
  }

  /** The exit code and the output of a program. */
  public record Ran(int code, String output) {}

  /** Runs a program with this input. */
  public static Ran run(String input, String... command) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(command));
    words.set(0, find(command[0]).orElse(command[0]));
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    try (var out = process.getOutputStream()) {
      out.write(input.getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ran(process.waitFor(), output);
  }
}
