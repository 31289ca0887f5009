package ha.specs;

import static org.assertj.core.api.Assertions.assertThat;

import ha.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The models satisfy their properties, and their broken variants do not. */
@Slow
class ModelsTest {
  private static final Path MANUAL = Path.of("../../docs/development/specifications.md");

  /** {@code -Dspecs=TEXT} selects the checks whose names contain the text. */
  private static final String SELECTED = System.getProperty("specs", "");

  /** In a model, a rule is a capitalized string. All other strings start in lower case. */
  private static final Pattern RULE = Pattern.compile("\"[A-Z]\\w+\"");

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("scenarios")
  void propertiesHold(ModelConfig config) throws IOException {
    expect(config, Tlc.Verdict.HOLDS);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("variants")
  void variantFails(ModelConfig config) throws IOException {
    expect(config, Tlc.Verdict.VIOLATED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "FenceDisk",
        "Fencing",
        "Handover",
        "Leases",
        "Replicas",
        "Resume",
        "Takeover",
        "Survivor",
        "Terms",
        "TieBreaker"
      })
  void everyRuleHasADocumentedVariant(String model) throws IOException {
    String source = Files.readString(Tlc.MODELS.resolve(model + ".tla"));
    List<String> rules = RULE.matcher(source).results().map(rule -> rule.group()).toList();
    List<String> variants =
        configs().stream()
            .filter(config -> config.model().equals(model))
            .flatMap(config -> config.variants().stream())
            .map(ModelConfig::name)
            .toList();
    String manual = Files.readString(MANUAL);

    assertThat(rules).isNotEmpty();
    assertThat(rules.stream().filter(rule -> variants.stream().noneMatch(v -> v.contains(rule))))
        .as("rules that no variant disables")
        .isEmpty();
    assertThat(rules.stream().filter(rule -> !manual.contains(rule.replace('"', '`'))))
        .as("rules that %s does not list", MANUAL)
        .isEmpty();
  }

  private static void expect(ModelConfig config, Tlc.Verdict expected) throws IOException {
    Tlc.Result result = Tlc.check(config);

    assertThat(result.verdict())
        .as("%s%n%s", result.log(), Files.readString(result.log()))
        .isEqualTo(expected);
  }

  static Stream<Named<ModelConfig>> scenarios() throws IOException {
    return selected(configs().stream());
  }

  static Stream<Named<ModelConfig>> variants() throws IOException {
    return selected(configs().stream().flatMap(config -> config.variants().stream()));
  }

  private static Stream<Named<ModelConfig>> selected(Stream<ModelConfig> configs) {
    return configs.filter(c -> c.name().contains(SELECTED)).map(c -> Named.of(c.name(), c));
  }

  private static List<ModelConfig> configs() throws IOException {
    List<ModelConfig> configs = new ArrayList<>();
    try (Stream<Path> files = Files.list(Tlc.MODELS)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".cfg")).sorted().toList()) {
        configs.add(ModelConfig.read(file));
      }
    }
    return configs;
  }
}
