package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.yaml.YamlReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class MigrationNetworkCheckTest {
  private final List<String> probed = new CopyOnWriteArrayList<>();

  private List<PreflightIssue> check(String network, Optional<String> problem) {
    return check(network, problem, "alice=192.168.9.1 bob=192.168.9.2");
  }

  private List<PreflightIssue> check(String network, Optional<String> problem, String hosts) {
    String yaml =
        """
        cluster: {name: test, fencing: false, private-migration-network: %s}
        nodes:
          alice: {links: [10.0.0.1, 192.168.9.1]}
          bob: {links: [10.0.0.2, 192.168.9.2]}
        resources:
          web:
            agent: libvirt
            with: {config: /etc/web.xml, migration-hosts: "%s"}
            live-migration: true
          cold: {agent: libvirt, with: {config: /etc/cold.xml}}
        """
            .formatted(network, hosts);
    return new MigrationNetworkCheck(
            YamlReader.definitionsIn("file", yaml).orElseThrow(),
            new NodeName("alice"),
            address -> {
              probed.add(address.getHostAddress());
              return problem;
            })
        .run(List.of("10.0.0.1", "192.168.9.1"));
  }

  @Test
  void testsOnlyThePrivateAddressOfTheOtherNode() {
    assertThat(check("192.168.9.0/24", Optional.empty())).isEmpty();
    assertThat(probed).containsExactly("192.168.9.2");
  }

  @Test
  void reportsBlockedPortsWithTheFirewallService() {
    PreflightIssue issue = check("192.168.9.0/24", Optional.of("blocked")).getFirst();
    assertThat(issue.cause()).isEqualTo("VMs cannot migrate to bob at 192.168.9.2: blocked");
    assertThat(issue.remedy()).contains("had-migration", "49152 to 49215");
  }

  @Test
  void reportsAVmThatMigratesOverAnotherNetwork() {
    assertThat(check("10.0.0.0/24", Optional.empty()))
        .extracting(PreflightIssue::cause)
        .containsExactly(
            "web would migrate to bob through SSH, because 192.168.9.2 is not an IP address in"
                + " 'private-migration-network' (10.0.0.0/24)");
  }

  @Test
  void reportsAVmThatMigratesToAHostName() {
    assertThat(check("192.168.9.0/24", Optional.empty(), "bob=bob-direct"))
        .singleElement()
        .satisfies(issue -> assertThat(issue.remedy()).contains("'migration-hosts'"));
  }

  @Test
  void reportsANetworkThatTheHostIsNotIn() {
    assertThat(check("192.168.8.0/24", Optional.empty()).getFirst().cause())
        .contains("no address in 'private-migration-network' (192.168.8.0/24)");
    assertThat(probed).isEmpty();
  }
}
