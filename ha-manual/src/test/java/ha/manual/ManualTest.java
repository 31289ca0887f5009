package ha.manual;

import static org.assertj.core.api.Assertions.assertThat;

import ha.cli.Hactl;
import ha.model.yaml.YamlReader;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import ha.testing.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual pages have valid markup, and their example commands are valid. */
class ManualTest {
  private static final String DATE = "2026-01-31";

  /** A command alone on its line, as a term or as code. */
  private static final Pattern EXAMPLE =
      Pattern.compile("(?m)^(?:\\\\&|\\\\fB(?=.*\\\\fR$))(hactl .*)$");

  @TempDir private Path directory;

  static Stream<Map.Entry<String, Roff>> pages() throws IOException {
    return Manual.pages(DATE).entrySet().stream();
  }

  private static String page(String name) throws IOException {
    return Objects.requireNonNull(Manual.pages(DATE).get(name)).toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"groff -man -ww -Tutf8 -z", "mandoc -Tlint -Wstyle"})
  @NeedsPackages
  void formattersReportNoWarnings(String reader) throws Exception {
    List<String> command = List.of(reader.split(" "));
    boolean installed = Files.isExecutable(Path.of("/usr/bin", command.getFirst()));
    Needs.that(installed, command.getFirst() + " is missing");
    Path file = directory.resolve("page");

    for (Map.Entry<String, Roff> page : pages().toList()) {
      Files.writeString(file, page.getValue().toString());
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectInput(file.toFile())
              .start();
      assertThat(process.inputReader().readAllAsString()).as(page.getKey()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  @Slow
  void exampleCommandsCanBeParsed(Map.Entry<String, Roff> page) {
    List<String> examples =
        EXAMPLE.matcher(page.getValue().toString()).results().map(ManualTest::typed).toList();

    if (page.getKey().startsWith("hactl-")) {
      assertThat(page.getValue().toString()).contains(".SH \"EXAMPLES\"");
      assertThat(page.getValue().toString()).doesNotContain("%n", "${");
    }
    for (String example : examples) {
      String[] words =
          Arrays.stream(example.replaceAll("(;| [<>|]).*", "").split(" (?=([^']*'[^']*')*[^']*$)"))
              .skip(1)
              .toArray(String[]::new);
      Hactl.commands().commandLine().setCaseInsensitiveEnumValuesAllowed(true).parseArgs(words);
    }
  }

  private static String typed(MatchResult found) {
    return found.group(1).replace("\\-", "-").replace("\\(aq", "'").replaceAll("\\\\fR.*", "");
  }

  @Test
  void exampleConfigurationIsValid() throws IOException {
    String yaml =
        page("cluster.yaml.5")
            .lines()
            .dropWhile(line -> !line.startsWith("\\&cluster:"))
            .takeWhile(line -> line.startsWith("\\&"))
            .map(line -> line.substring(2).replace("\\-", "-").replace("\\(aq", "'"))
            .collect(Collectors.joining("\n"));

    assertThat(yaml).contains("resources:");
    assertThat(new YamlReader().read("example", yaml).findings()).isEmpty();
  }

  @Test
  void pagesListTheDeclaredOptionsAndKeys() throws IOException {
    assertThat(page("hactl-migrate.8")).contains("\\fB\\-\\-to\\fR NODE", "Also called");
    assertThat(page("hactl-config.8")).contains("hactl config rollback");
    assertThat(page("hactl.8")).contains("refused for safety", "hactl\\-demo");
    assertThat(page("had.8")).contains("\\fB\\-\\-create\\-key FILE\\fR");
    assertThat(page("had.yaml.5")).contains("2s to 300s");
    assertThat(page("cluster.yaml.5")).contains("no\\-quorum\\-policy", "live\\-migration");
  }

  @Test
  void outputIsReproducible() throws IOException {
    for (String name : List.of("first", "second")) {
      Manual.main(new String[] {directory.resolve(name).toString(), DATE + "T00:00:00Z"});
    }

    assertThat(files("first")).isEqualTo(files("second")).hasSizeGreaterThan(30);
    assertThat(files("first").keySet())
        .contains(
            "man/man8/hactl-status.8.gz",
            "man/man5/had.yaml.5.gz",
            "bash-completion/completions/hactl",
            "fish/vendor_completions.d/hactl.fish");
  }

  private Map<String, String> files(String name) throws IOException {
    Path share = directory.resolve(name);
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(share)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(
            share.relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return files;
  }
}
