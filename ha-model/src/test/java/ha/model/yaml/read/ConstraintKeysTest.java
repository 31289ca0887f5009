package ha.model.yaml.read;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.Constraint;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConstraintKeysTest {
  private static ReadResult read(String keys) {
    String yaml =
        """
        cluster: {name: test}
        nodes:
          alice: {links: [10.0.0.1], fence: [pdu]}
          bob: {links: [10.0.0.2], fence: [pdu]}
        fence-devices:
          pdu: {agent: fence_dummy}
        resources:
          vm: {agent: dummy, %s}
          disk: {agent: dummy, promotable: true}
          net: {agent: dummy}
        """
            .formatted(keys);
    return new YamlReader(CronValidator.SHAPE_ONLY).read("cluster.yaml", yaml);
  }

  @Test
  void dependsOnMeansThePromotedInstanceOfAPromotableResource() {
    List<Constraint> constraints =
        read("depends-on: [disk, net]").definitions().orElseThrow().constraints();
    assertThat(constraints)
        .extracting(Constraint::id)
        .containsExactly(
            "vm-after-disk", "vm-depends-on-disk", "vm-after-net", "vm-depends-on-net");
    assertThat(constraints.get(0).toString()).contains("promote");
    assertThat(constraints.get(2).toString()).doesNotContain("promote");
  }

  @ParameterizedTest
  @CsvSource({
    "depends-on: vm, depends on itself",
    "depends-on: dsik, dsik",
    "only-on: carol, carol",
    "only-on: [], only-on"
  })
  void reportsMistakes(String keys, String message) {
    ReadResult result = read(keys);
    assertThat(result.definitions()).isEmpty();
    assertThat(result.findings()).anyMatch(finding -> finding.message().contains(message));
  }
}
