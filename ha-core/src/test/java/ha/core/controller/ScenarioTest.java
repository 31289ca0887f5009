package ha.core.controller;

import ha.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs {@code src/test/scenarios/TOPIC/CASE.txt}. Each line is a {@link Scenario} command, followed
 * by its indented output. {@code -Drewrite=true} regenerates the output; commit only intended
 * differences.
 */
final class ScenarioTest {
  private static final Path FOLDER = Path.of("src/test/scenarios");

  @TestFactory
  Stream<DynamicTest> scenarios() throws IOException {
    try (Stream<Path> files = Files.walk(FOLDER)) {
      List<Path> all = files.filter(f -> f.toString().endsWith(".txt")).sorted().toList();
      return all.stream()
          .map(f -> DynamicTest.dynamicTest(FOLDER.relativize(f).toString(), () -> run(f)));
    }
  }

  private static void run(Path file) throws IOException {
    String text = Files.readString(file);
    Scenario scenario = new Scenario();
    StringBuilder played = new StringBuilder();
    for (String line : text.lines().filter(l -> !l.startsWith("  ")).toList()) {
      played.append(line).append('\n');
      if (!line.isEmpty() && !line.startsWith("#")) {
        played.append(scenario.command(line).indent(2));
      }
    }
    GoldenFiles.check(file, played);
  }
}
