package ha.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.write.YamlWriter;
import java.util.List;

/** Writes a configuration as YAML and reads it back. */
final class RoundTrip {
  private RoundTrip() {}

  static void check(String name, Definitions definitions) {
    String text = YamlWriter.write(definitions);
    ReadResult back = new YamlReader().read("written.yaml", text);
    List<Finding> errors =
        back.findings().stream().filter(f -> f.severity() == Finding.Severity.ERROR).toList();

    assertThat(errors).as("%s: findings in%n%s", name, text).isEmpty();
    assertThat(withoutPositions(back.definitions().orElseThrow()))
        .as("%s: what came back from%n%s", name, text)
        .isEqualTo(withoutPositions(definitions));
    assertThat(YamlWriter.write(back.definitions().orElseThrow())).isEqualTo(text);
  }

  /** The configuration as JSON, without source positions. */
  static String withoutPositions(Definitions definitions) {
    return Json.pretty(definitions)
        .replaceAll("\"position\"\\s*:\\s*\\{\\s*\"file\"[^}]*}", "\"position\" : \"\"");
  }
}
