package ha.pacemaker.cib;

import ha.model.plan.PlanText;
import ha.policy.Scheduler;
import ha.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares the plans for small CIBs with golden files. The CIBs use features that our own format
 * does not have yet. {@code -Drewrite=true} regenerates the plans.
 */
final class CibScenarioTest {
  private static final Path FOLDER = Path.of("src/test/cib");

  @TestFactory
  Stream<DynamicTest> cibs() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      List<Path> cases = files.filter(f -> f.toString().endsWith(".xml")).sorted().toList();
      return cases.stream()
          .map(
              file -> DynamicTest.dynamicTest(String.valueOf(file.getFileName()), () -> run(file)));
    }
  }

  private static void run(Path file) throws IOException {
    Path golden = Path.of(file.toString().replaceFirst("\\.xml$", ".txt"));
    String printed = plan(file);
    GoldenFiles.check(golden, printed);
  }

  private static String plan(Path file) throws IOException {
    Cib cib = CibReader.read(String.valueOf(file.getFileName()), Files.readAllBytes(file));
    return PlanText.of(
        Scheduler.decide(cib.definitions(), cib.snapshot(), Instant.parse("2026-01-01T00:00:00Z")));
  }
}
