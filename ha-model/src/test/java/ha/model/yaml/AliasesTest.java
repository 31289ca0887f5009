package ha.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.write.YamlWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A renamed key works under both names. The reader has no agent catalog in these tests. */
final class AliasesTest {
  private static final String FILESYSTEM =
      "agent: filesystem, with: {device: /dev/a, directory: /a";

  static List<Arguments> renamedKeys() {
    return List.of(
        Arguments.of(file("%s", ""), "detection-min", "detection-least", "700ms"),
        Arguments.of(file("%s", ""), "detection-max", "detection-most", "9s"),
        Arguments.of(file("%s", ""), "detection-decay", "detection-patience", "2h"),
        Arguments.of(file("%s", ""), "last-man-standing", "last-man", "false"),
        Arguments.of(file("", "alerts: {a: {mail: root, %s}}"), "retry-for", "give-up", "2h"),
        parameter("{" + FILESYSTEM + ", %s}}"),
        parameter("{agent: filesystem, with: [{values: {%s}}]}"),
        parameter("{" + FILESYSTEM + "}, operations: {stop: {with: {%s}}}}"),
        parameter("{with: {%s}, group: {member: {" + FILESYSTEM + "}}}}"),
        parameter("{" + FILESYSTEM + "}, clone: {with: {%s}}}"));
  }

  private static Arguments parameter(String resource) {
    return Arguments.of(
        file("", "resources: {data: " + resource + "}"), "kill-processes", "end-users", "false");
  }

  private static String file(String cluster, String rest) {
    return "cluster: {name: a, fencing: false, "
        + cluster
        + "}\nnodes: {alice: {links: [10.0.0.1]}}\n"
        + rest;
  }

  private static Definitions read(String text) {
    ReadResult result = new YamlReader().read("file", text);
    assertThat(result.error()).isEmpty();
    return result.definitions().orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("renamedKeys")
  void bothNamesAreReadAndTheCurrentOneIsWritten(
      String file, String name, String released, String value) {
    String before = file.formatted(released + ": " + value);
    String after = file.formatted(name + ": " + value);

    assertThat(YamlWriter.write(read(after)))
        .isEqualTo(YamlWriter.write(read(before)))
        .contains(name + ": " + value)
        .doesNotContain(released + ":");
    assertThat(new YamlReader().read("file", before).findings())
        .extracting(Finding::code)
        .containsExactly(Optional.of(FindingCode.CONFIG_FENCING_DISABLED.code()));
  }

  @ParameterizedTest
  @MethodSource("renamedKeys")
  void bothNamesTogetherAreAnError(String file, String name, String released, String value) {
    String both = file.formatted(name + ": " + value + ", " + released + ": " + value);

    assertThat(new YamlReader().read("file", both).error().flatMap(Finding::code))
        .contains(FindingCode.CONFIG_DUPLICATE_KEY.code());
  }

  @Test
  void evacuationNeedsMonitoring() {
    String text =
        """
        cluster: {name: c, fencing: false, evacuation: true, hardware-monitoring: false}
        nodes: {a: {links: [10.0.0.1]}}
        """;
    assertThat(new YamlReader().read("file", text).findings())
        .anyMatch(finding -> finding.message().startsWith("'evacuation' has no effect"));
  }

  @Test
  void aResourceOverridesItsTemplateUnderEitherName() {
    String file =
        file(
            "",
            "templates: {t: {"
                + FILESYSTEM
                + ", %s: true}}}\nresources: {data: {template: t, with: {%s: false}}}");
    for (String text :
        List.of(
            file.formatted("end-users", "kill-processes"),
            file.formatted("kill-processes", "end-users"))) {
      assertThat(AttributeSet.withoutRule(read(text).primitives().getFirst().parameters()))
          .containsEntry("end-users", "false")
          .doesNotContainKey("kill-processes");
    }
  }

  @Test
  void theParametersOfAScriptAreNotRenamed() {
    String text =
        file("", "resources: {data: {agent: 'ocf:own:Script', with: {kill-processes: 1}}}");

    assertThat(AttributeSet.withoutRule(read(text).primitives().getFirst().parameters()))
        .containsOnlyKeys("kill-processes");
  }
}
