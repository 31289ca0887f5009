package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs {@code hactl simulate -f} on each example, for its start and for the loss of each node. The
 * result must match that of executing the policy engine's plans in sequence.
 */
final class ForecastTest {
  private static final Path EXAMPLES = Path.of("..", "config-examples");
  private static final Path CARRIED_OUT =
      Path.of("..", "ha-policy-engine", "src", "test", "resources", "examples");

  @TestFactory
  Stream<DynamicTest> examples() throws IOException {
    try (Stream<Path> files = Files.list(EXAMPLES)) {
      return files.filter(f -> f.toString().endsWith(".yaml")).sorted().toList().stream()
          .map(f -> DynamicTest.dynamicTest(f.getFileName().toString(), () -> check(f)));
    }
  }

  private static void check(Path example) throws IOException {
    String name = example.getFileName().toString().replace(".yaml", "");
    List<String> nodes =
        new YamlReader()
                .read(name, Files.readAllBytes(example))
                .definitions()
                .orElseThrow()
                .nodes()
                .keySet()
                .stream()
                .map(node -> node.value())
                .toList();
    StringBuilder text = new StringBuilder();
    SortedMap<String, SortedMap<String, String>> ends = new TreeMap<>();
    String start = simulate(example);
    text.append(start);
    ends.put("all nodes start", end(start));
    for (String node : nodes) {
      String lost = simulate(example, "--node-down", node);
      text.append(lost);
      ends.put(node + " is lost", end(lost));
    }
    Golden.check("forecast-" + name, text.toString());
    SortedMap<String, SortedMap<String, String>> carriedOut =
        carriedOut(Files.readAllLines(CARRIED_OUT.resolve(name + ".txt")));
    carriedOut.keySet().retainAll(ends.keySet());
    assertThat(ends).isEqualTo(carriedOut);
  }

  private static String simulate(Path example, String... imagined) {
    List<String> arguments =
        new ArrayList<>(
            List.of("simulate", "-f", example.toString(), "--date", "2026-06-01T12:00:00Z"));
    arguments.addAll(List.of(imagined));
    Run run = new Run.How(Path.of("no.sock")).width(120).hactl(arguments.toArray(String[]::new));
    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.OK);
    return run.out().replaceAll("(\\.yaml):\\d+:\\d+", "$1");
  }

  /** The nodes of each resource, from the last table. */
  private static SortedMap<String, String> end(String forecast) {
    return forecast
        .lines()
        .dropWhile(line -> !line.equals("Result"))
        .skip(1)
        .filter(line -> !line.isBlank())
        .map(line -> line.strip().split("\\s+", 2))
        .collect(Collectors.toMap(row -> row[0], row -> places(row[1]), (a, b) -> b, TreeMap::new));
  }

  private static String places(String text) {
    return text.equals("stopped")
        ? "nowhere"
        : Arrays.stream(text.replace(" (unpromoted)", "").split(", "))
            .sorted()
            .collect(Collectors.joining(", "));
  }

  /** The nodes of each resource, for each heading of the policy engine's golden file. */
  private static SortedMap<String, SortedMap<String, String>> carriedOut(List<String> lines) {
    SortedMap<String, SortedMap<String, String>> ends = new TreeMap<>();
    Map<String, String> end = new TreeMap<>();
    for (String line : lines) {
      if (line.matches("\\w.*")) {
        end = ends.computeIfAbsent(line, l -> new TreeMap<>());
      } else if (line.matches("    [a-z][\\w.-]*: .*")) {
        String[] row = line.strip().split(": ", 2);
        end.put(row[0], row[1]);
      }
    }
    return ends;
  }
}
