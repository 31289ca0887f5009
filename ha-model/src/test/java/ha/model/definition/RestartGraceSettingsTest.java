package ha.model.definition;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.YamlReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A longer wait must not use up the right to take over. */
final class RestartGraceSettingsTest {
  @ParameterizedTest
  @CsvSource({"15s, 45s, 15", "60s, 45s, 15", "60s, 3min, 60", "0s, 45s, 0"})
  void theFenceFitsIntoTheTakeoverWindow(String grace, String window, long seconds) {
    String yaml =
        """
        cluster: {name: test, restart-grace: %s, takeover-window: %s}
        nodes:
          alice: {links: [127.0.0.1], fence: [pdu]}
          bob: {links: [127.0.0.2], fence: [pdu]}
        fence-devices:
          pdu: {agent: fence_dummy}
        """
            .formatted(grace, window);
    Definitions definitions = new YamlReader().read("test.yaml", yaml).definitions().orElseThrow();

    assertThat(RestartGraceSettings.of(definitions).period()).hasSeconds(seconds);
  }
}
