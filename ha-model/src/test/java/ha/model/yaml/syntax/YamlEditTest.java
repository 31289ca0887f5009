package ha.model.yaml.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class YamlEditTest {
  private static final String WRITTEN =
      """
      # Ours.
      cluster: {name: web}
      nodes:
          # the old one
          alice: {links: [10.0.0.1]}   # first floor
          bob:
            links:
              - 10.0.0.2   # second floor

      # What switches them off.
      fence-devices: {a: {agent: ipmi, address: 10.0.9.1}, b: {agent: disk} }
      """;

  @Test
  void anEntryComesBehindTheOthersAndTheirComments() {
    assertThat(YamlEdit.add(WRITTEN, "nodes", "carol", "{links: [10.0.0.3]}"))
        .isEqualTo(
            WRITTEN.replace("second floor\n", "second floor\n    carol: {links: [10.0.0.3]}\n"));
  }

  @Test
  void anEntryGoesIntoTheBraces() {
    assertThat(YamlEdit.add(WRITTEN, "fence-devices", "c", "{agent: disk}"))
        .isEqualTo(WRITTEN.replace("disk} }", "disk}, c: {agent: disk} }"));
  }

  @Test
  void aMappingThatIsMissingIsMade() {
    assertThat(YamlEdit.add("nodes: {a: 1}", "fence-devices", "c", "{agent: disk}"))
        .isEqualTo("nodes: {a: 1}\n\nfence-devices:\n  c: {agent: disk}\n");
    assertThat(YamlEdit.add("x: 1\nnodes:   # none\n", "nodes", "c", "{}"))
        .isEqualTo("x: 1\nnodes:\n  c: {}   # none\n");
  }

  @Test
  void aValueIsReplacedInItsPlace() {
    assertThat(YamlEdit.replace(WRITTEN, List.of("fence-devices", "a", "address"), "10.0.9.7"))
        .isEqualTo(WRITTEN.replace("10.0.9.1", "10.0.9.7"));
    assertThat(YamlEdit.replace(WRITTEN, List.of("fence-devices", "x", "address"), "10.0.9.7"))
        .isEqualTo(WRITTEN);
  }
}
