package ha.model.yaml.check;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SizeChecksTest {
  private static ReadResult read(YamlReader reader, String resources) {
    return reader.read(
        "big.yaml",
        """
        cluster: {name: big, fencing: false}
        nodes: {alice: {links: [127.0.0.1]}}
        resources:
        %s\
        """
            .formatted(resources));
  }

  @ParameterizedTest
  @CsvSource({"240, true", "241, false", "255, false"})
  void namesFitIntoThoseOfFiles(int length, boolean good) {
    String resources = "  " + "n".repeat(length) + ": {agent: dummy}\n";
    ReadResult read = read(new YamlReader(), resources);

    assertThat(read.definitions().isPresent()).isEqualTo(good);
    if (!good) {
      assertThat(read.findings())
          .anySatisfy(finding -> {
            assertThat(finding.message()).contains("has " + length + " characters");
            assertThat(finding.position().line()).isEqualTo(4);
          });
    }
    assertThat(read(new YamlReader().lenient(), resources).definitions())
        .as("what is in force already stays")
        .isPresent();
  }

  @Test
  void tooManyResourcesAreRefused() {
    StringBuilder resources = new StringBuilder();
    for (int i = 0; i <= SizeChecks.MAX_RESOURCES; i++) {
      resources.append("  r").append(i).append(": {agent: dummy}\n");
    }
    ReadResult read = read(new YamlReader(), resources.toString());

    assertThat(read.definitions()).isEmpty();
    assertThat(read.findings())
        .anySatisfy(f -> assertThat(f.message()).contains("there are 10001 resources"));
  }

  @Test
  void oversizedInputIsRefusedBeforeItIsLoaded() {
    String resources = "  r: {agent: dummy}\nx-list: [" + "1, ".repeat(600_000) + "1]\n";
    ReadResult read = read(new YamlReader(), resources);

    assertThat(read.definitions()).isEmpty();
    assertThat(read.findings())
        .singleElement()
        .satisfies(f -> assertThat(f.message()).contains("more than 250000 values"));
  }
}
