package ha.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.message.Code;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedfishChecksTest {
  private static List<String> codes(String systemOfBob) {
    String yaml =
        """
        cluster: {name: test}
        nodes:
          alice: {links: [10.0.0.1], fence: [a]}
          bob: {links: [10.0.0.2], fence: [b]}
        fence-devices:
          a: {agent: redfish, address: 10.0.9.1, system: one}
          b: {agent: redfish, address: 10.0.9.1, system: %s}
        """
            .formatted(systemOfBob);
    return new YamlReader()
        .read("", yaml).findings().stream()
            .flatMap(f -> f.code().stream())
            .map(Code::value)
            .toList();
  }

  @Test
  void twoNodesMayShareABmcButNotASystem() {
    assertThat(codes("two")).doesNotContain("config-ambiguous-bmc");
    assertThat(codes("one")).contains("config-ambiguous-bmc");
    assertThat(codes("/redfish/v1/Systems/one/")).contains("config-ambiguous-bmc");
  }
}
