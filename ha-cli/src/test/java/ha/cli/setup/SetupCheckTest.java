package ha.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;
import org.junit.jupiter.api.Test;

class SetupCheckTest {
  private static Definitions with(String more) {
    return new YamlReader()
        .lenient()
        .read(
            "",
            """
            cluster: {name: web}
            nodes:
              alice: {links: [10.0.0.1], fence: [a]}
              bob: {links: [10.0.0.2], fence: [b]}
            fence-devices:
              a: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: a}
              b: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: b}
            """
                + more)
        .definitions()
        .orElseThrow();
  }

  @Test
  void itIsSaidWhatBmcsAloneCannotDo() {
    assertThat(SetupCheck.limit(with(""), "bob"))
        .hasSize(2)
        .first()
        .asString()
        .endsWith("hactl fence confirm bob");
    assertThat(SetupCheck.limit(with("  slots: {agent: disk, device: /dev/sdb3}\n"), "bob"))
        .isEmpty();
  }
}
