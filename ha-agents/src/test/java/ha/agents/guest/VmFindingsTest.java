package ha.agents.guest;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.YamlReader;
import ha.model.yaml.syntax.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VmFindingsTest {
  private static final String RESOURCE =
      """
      cluster: {name: test, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}}
      resources:
        web:
          agent: libvirt
          with:
      """;

  @Test
  void malformedXmlIsAnErrorAtItsLine() {
    String block =
        """
        definition: |

          <domain type='kvm'>
            <name>web</name>

            <memory>1024</memroy>
          </domain>
        """;
    assertThat(errorPositions(block)).containsExactly("a.yaml:12:11");
  }

  @Test
  void anErrorInAQuotedDefinitionIsReportedAtTheResource() {
    assertThat(errorPositions("definition: \"<domain>\\n</domian>\""))
        .containsExactly("a.yaml:4:3");
  }

  private static List<String> errorPositions(String definition) {
    String yaml = RESOURCE + definition.indent(6);
    return VmFindings.addedTo(new YamlReader().read("a.yaml", yaml), yaml).findings().stream()
        .filter(finding -> finding.severity() == Finding.Severity.ERROR)
        .map(finding -> finding.position().toString())
        .toList();
  }
}
