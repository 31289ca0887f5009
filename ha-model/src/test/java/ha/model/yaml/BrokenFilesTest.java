package ha.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.AgentRef;
import ha.model.yaml.read.AgentCatalog;
import ha.model.yaml.read.AgentSchema;
import ha.model.yaml.syntax.Finding;
import ha.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the findings for {@code broken/} with golden files. -Drewrite=true rewrites them. */
class BrokenFilesTest {
  private static final Path FOLDER = Path.of("src", "test", "resources", "broken");

  private static final YamlReader READER = new YamlReader().knowing(new Known());

  static Stream<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void isToldOfAsExpected(Path file) throws IOException {
    String name = file.getFileName().toString();
    ReadResult result = READER.read(name, Files.readAllBytes(file));
    String said =
        result.findings().stream()
            .map(Finding::toString)
            .collect(Collectors.joining("\n", "", "\n"));
    Path golden = FOLDER.resolve(name.replace(".yaml", ".expected"));
    GoldenFiles.check(golden, said);

    assertThat(result.findings()).isNotEmpty();
    assertThat(result.definitions().isEmpty())
        .isEqualTo(
            result.findings().stream().anyMatch(f -> f.severity() == Finding.Severity.ERROR));
  }

  private record Known() implements AgentCatalog {
    @Override
    public SortedSet<String> resourceAgents() {
      return new TreeSet<>(
          List.of(
              "process", "dummy", "stateful", "drbd", "filesystem", "ip", "o2cb", "ping", "xen"));
    }

    @Override
    public SortedSet<String> fenceAgents() {
      return new TreeSet<>(List.of("ipmi", "watchdog"));
    }

    @Override
    public Optional<AgentSchema> schema(AgentRef agent) {
      Function<String, Optional<AgentSchema.WrongValue>> path =
          value ->
              value.startsWith("/")
                  ? Optional.empty()
                  : Optional.of(new AgentSchema.WrongValue("an absolute path", ""));
      return switch (agent.toString()) {
        case "filesystem" ->
            Optional.of(
                new AgentSchema(
                    List.of(
                        new AgentSchema.Parameter(
                            "device", true, Optional.empty(), Optional.empty(), path),
                        new AgentSchema.Parameter(
                            "directory", true, Optional.empty(), Optional.of("at"), path),
                        new AgentSchema.Parameter(
                            "type",
                            false,
                            Optional.empty(),
                            Optional.empty(),
                            v -> Optional.empty())),
                    true,
                    false));
        case "xen" ->
            Optional.of(
                new AgentSchema(
                    List.of(
                        new AgentSchema.Parameter(
                            "config", true, Optional.of("definition"), Optional.empty(), path),
                        new AgentSchema.Parameter(
                            "definition",
                            false,
                            Optional.empty(),
                            Optional.empty(),
                            v -> Optional.empty())),
                    true,
                    false));
        case "ocf:test:Script" ->
            Optional.of(
                new AgentSchema(
                    List.of(
                        new AgentSchema.Parameter(
                            "state",
                            true,
                            Optional.empty(),
                            Optional.empty(),
                            v -> Optional.empty()),
                        new AgentSchema.Parameter(
                            "password",
                            false,
                            Optional.empty(),
                            Optional.empty(),
                            v -> Optional.empty())),
                    false,
                    false));
        default -> Optional.empty();
      };
    }
  }
}
