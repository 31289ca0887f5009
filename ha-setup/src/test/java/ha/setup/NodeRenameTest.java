package ha.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class NodeRenameTest {
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [10.0.0.1], fence: [alice-bmc]}
        bob: {links: [10.0.0.2], fence: [bob-bmc]} # ask bob
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/alice-bmc}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: bob, password-file: secrets/bob-bmc}
      vms:
        web:
          disks: {root: {image: /tmp/web.raw, image-node: bob}}
          storage: {nodes: [alice, bob]}
          cloud-init: {user: bob}
          prefers: {"bob": 100}
          only-on: [alice, bob]
      """;

  @Test
  void changesOnlyTheReferencesToTheNode() throws SetupFailure {
    assertThat(new NodeRename("bob", "carol").applyTo(YAML))
        .contains(
            "carol: {links: [10.0.0.2], fence: [carol-bmc], votes: 0} # ask bob",
            "user: bob, password-file: secrets/carol-bmc",
            "cloud-init: {user: bob}",
            "{\"carol\": 100}",
            "only-on: [alice, carol]")
        .doesNotContain("storage", "image-node");
  }

  @Test
  void neverRenamesAVm() {
    assertThatThrownBy(() -> new NodeRename("bob", "carol").applyTo(YAML.replace("web:", "bob:")))
        .isInstanceOf(SetupFailure.class);
  }
}
