package ha.model.definition;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.vm.PrivateNetwork;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationSettingsTest {
  private static ReadResult read(String options, String agent) {
    String yaml =
        """
        cluster: {name: test, fencing: false, %s}
        nodes: {alice: {links: [10.0.0.1]}}
        resources: {web: {agent: %s, with: {config: /etc/had/web}}}
        """
            .formatted(options, agent);
    return new YamlReader().read("file", yaml);
  }

  private static MigrationSettings settings(String options) {
    return MigrationSettings.of(read(options, "libvirt").definitions().orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({
    "192.168.9.0/24, 192.168.9.2, true",
    "192.168.9.1/24, 192.168.9.2, true",
    "192.168.9.0/24, 192.168.8.2, false",
    "192.168.9.0/30, 192.168.9.3, true",
    "192.168.9.0/30, 192.168.9.4, false",
    "192.168.9.0/24, bob, false",
    "127.0.0.0/8, localhost, false",
    "fd00:9::/64, fd00:9::2, true",
    "fd00:9::/64, fd00:8::2, false",
    "c0a8:900::/24, 192.168.9.2, false"
  })
  void onlyAnAddressInTheNetworkIsPrivate(String network, String host, boolean expected) {
    MigrationSettings settings = settings("private-migration-network: '" + network + "'");
    assertThat(new PrivateNetwork(settings.privateNetwork()).privateAddress(host).isPresent())
        .isEqualTo(expected);
  }

  @Test
  void nothingIsPrivateOrLimitedByDefault() {
    assertThat(settings("")).isEqualTo(MigrationSettings.DEFAULT);
    assertThat(new PrivateNetwork(settings("").privateNetwork()).privateAddress("192.168.9.2"))
        .isEmpty();
    assertThat(settings("migration-bandwidth: 500").bandwidth()).contains(500);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "private-migration-network: true",
        "private-migration-network: 192.168.9.1",
        "private-migration-network: 0.0.0.0/0",
        "private-migration-network: 192.168.9.0/33",
        "migration-bandwidth: 0",
        "migration-bandwidth: 1G"
      })
  void refusesAnInvalidValue(String option) {
    assertThat(read(option, "libvirt").error().orElseThrow().message())
        .contains(option.substring(0, option.indexOf(':')));
  }

  @ParameterizedTest
  @CsvSource({"migration-bandwidth, 100000", "resync-min-rate, 4096", "resync-max-rate, 4096"})
  void theErrorForARateNamesItsUnit(String key, int maximum) {
    var error = read(key + ": 100M", "libvirt").error().orElseThrow();

    assertThat(error.expected()).isEqualTo("a whole number from 1 to " + maximum + ", in MiB/s");
    assertThat(error.fix()).isEqualTo("convert the value to MiB/s, and write only the number");
  }

  @Test
  void warnsThatXenIgnoresTheOptions() {
    String options = "migration-bandwidth: 500, private-migration-network: 10.0.0.0/24";
    assertThat(read(options, "xen").findings())
        .filteredOn(finding -> finding.message().contains("no effect on the VM 'web'"))
        .hasSize(2);
    assertThat(read(options, "libvirt").findings())
        .noneMatch(finding -> finding.message().contains("no effect"));
  }
}
