package ha.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.ClusterSettings;
import ha.model.yaml.syntax.Finding;
import java.time.Duration;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Short files that would expand to more than a daemon's memory holds. */
final class ConfigLimitsTest {
  private static final String HEAD =
      "cluster: {name: test, fencing: false}\nnodes: {alice: {links: [127.0.0.1]}}\n";

  private static final String LONG_ALIAS =
      "x-text: &t " + "x".repeat(100_000) + "\n" + resources(100, "agent: dummy, x-note: *t");

  private static String each(int count, IntFunction<String> item) {
    return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(", "));
  }

  private static String resources(int count, String body) {
    return "resources: {" + each(count, i -> "r" + i + ": {" + body + "}") + "}\n";
  }

  @Test
  void durationsThatWouldOverflowAreShortened() {
    String text = HEAD.replace("false}", "false, detection: 110000d, startup-wait: 999999999d}");

    ReadResult result = new YamlReader().read("test.yaml", text);

    ClusterSettings settings = result.definitions().orElseThrow().cluster();
    assertThat(settings.detection()).isEqualTo(Duration.ofDays(1));
    assertThat(settings.startupWait()).isEqualTo(Duration.ofDays(3650));
    assertThat(result.findings())
        .anyMatch(finding -> finding.message().equals("detection is too long, so 24h is used"));
  }

  @Test
  void anUnpairedSurrogateInAKeyIsReplacedWithAWarning() {
    String text = HEAD + resources(1, "agent: 'ocf:a:B', with: {\"a\\uD800\": 1}");

    ReadResult result = new YamlReader().read("test.yaml", text);

    assertThat(result.findings()).anyMatch(finding -> finding.message().contains("surrogate"));
    assertThat(result.definitions().toString()).doesNotContain("\uD800");
  }

  static Stream<Arguments> oversized() {
    String keys = "{" + each(1100, i -> "x-" + i + ": 1") + "}";
    String names = "[" + each(500, i -> "r" + i) + "]";
    String plain = resources(1000, "agent: dummy");
    String users = resources(1000, "template: t0");
    return Stream.of(
        Arguments.of(
            "merge keys (<<) copy more than",
            "x-a: &a " + keys + "\nx-b: {<<: [" + each(1000, _ -> "*a") + "]}"),
        Arguments.of("more than 8388608 characters", LONG_ALIAS),
        Arguments.of(
            "more than 8388608 characters",
            "templates: {t0: {with: {a: " + "x".repeat(10_000) + "}}}\n" + users),
        Arguments.of("more than 1000000 values", "templates: {t0: {with: " + keys + "}}\n" + users),
        Arguments.of(
            "more than 100 levels deep",
            "templates: {" + each(200, i -> "t" + i + ": {template: t" + (i + 1) + "}") + "}"),
        Arguments.of(
            "more than 100 levels deep",
            "x-a: [&a0 1, " + each(200, i -> "&a" + (i + 1) + " [*a" + i + "]") + "]"),
        Arguments.of(
            "takes too long",
            "resources: {%s: {agent: dummy}}\n".formatted("a".repeat(200))
                + "constraints: [{location: {matching: '(.*a){25}b'}, node: alice, score: 5}]"),
        Arguments.of("too many lines", "#\n".repeat(300_000)),
        Arguments.of("pairs of resources", plain + "constraints: [{apart: " + names + "}]"),
        Arguments.of(
            "pairs of resources",
            plain + "tags: {all: " + names + "}\nconstraints: [{order: [all, all:start]}]"),
        Arguments.of(
            "more than 1000 instances", resources(1, "agent: dummy, clone: {clone-max: 1001}")),
        Arguments.of(
            "more than 50000 instances", resources(51, "agent: dummy, clone: {clone-max: 1000}")),
        Arguments.of("more than 1000000 options", plain + "defaults: {resources: " + keys + "}"));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("oversized")
  void isRefused(String message, String yaml) {
    ReadResult read = new YamlReader().read("big.yaml", HEAD + yaml);

    assertThat(read.definitions()).isEmpty();
    assertThat(read.findings().stream().map(Finding::message)).anyMatch(m -> m.contains(message));
  }

  @Test
  void aConfigurationThatIsAlreadyInTheLogStaysReadable() {
    assertThat(YamlReader.definitionsIn("big.yaml", HEAD + LONG_ALIAS)).isPresent();
  }

  @Test
  void aHugeNameGetsNoSuggestion() {
    String huge = "x".repeat(100_000);
    String yaml = "templates: {? " + huge + "a : {}}\n" + resources(1, "template: " + huge);

    assertThat(new YamlReader().read("big.yaml", HEAD + yaml).definitions()).isEmpty();
  }
}
