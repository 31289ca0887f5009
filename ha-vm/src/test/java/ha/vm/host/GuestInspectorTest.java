package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.guest.ConfiguredVm;
import ha.api.job.VmMessages.GuestCounters;
import ha.api.job.VmMessages.GuestReport;
import ha.model.ResourceId;
import ha.model.yaml.YamlReader;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedHost.PathUse;
import ha.vm.simulated.SimulatedDomain;
import ha.vm.simulated.SimulatedLibvirt;
import ha.vm.simulated.SimulatedXen;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host with one guest of libvirt and one of Xen, which have the same MAC address. */
final class GuestInspectorTest {
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}}
      resources:
        web:
          agent: libvirt
          with:
            definition: |
              <domain><name>web</name><memory>1048576</memory><devices><interface type='bridge'>
              <source bridge='br0'/><mac address='52:54:00:AB:00:01'/></interface></devices></domain>
        mail:
          agent: xen
          with:
            definition: |
              name = "mail"
              vif = ["bridge=br0,mac=52:54:00:ab:00:01"]
      """;
  private static final String ARP =
      """
      IP address       HW type     Flags       HW address            Mask     Device
      10.0.0.9         0x1         0x2         52:54:00:ab:00:02     *        br0
      10.0.0.49        0x1         0x0         52:54:00:ab:00:01     *        br0
      10.0.0.50        0x1         0x2         52:54:00:ab:00:01     *        br0
      """;

  private final SimulatedHost host = new SimulatedHost();

  GuestInspectorTest() {
    SimulatedDomain web = new SimulatedDomain(1, "web");
    web.hasAgent = false;
    web.cpuTime = Duration.ofMillis(2500);
    web.counters.putAll(Map.of("balloon.rss", 1024L, "net.0.rx.bytes", 7L, "net.0.tx.bytes", 8L));
    web.counters.putAll(
        Map.of("block.0.rd.bytes", 100L, "block.0.wr.bytes", 10L, "block.1.rd.bytes", 200L));
    SimulatedLibvirt.installOn(host, web);
    SimulatedDomain mail = new SimulatedDomain(3, "mail");
    mail.cpuTime = Duration.ofMillis(12_500);
    SimulatedXen.installOn(host, mail);
    host.files.contents.put("/proc/net/arp", ARP);
  }

  private GuestReport inspect(String vm) throws Exception {
    var definitions = YamlReader.definitionsIn("test.yaml", YAML).orElseThrow();
    return new GuestInspector(
            host, ConfiguredVm.named(definitions, new ResourceId(vm)).orElseThrow())
        .inspect();
  }

  private void agentReports(List<String> addresses) {
    host.answer(
        "qemu-agent-command",
        0,
        """
        {"return":[{"name":"docker0","hardware-address":"02:42:00:00:00:01",
        "ip-addresses":[{"ip-address-type":"ipv4","ip-address":"172.17.0.1","prefix":16}]},
        {"name":"eth0","hardware-address":"52:54:00:ab:00:01","ip-addresses":[%s]},{"name":"tun0"}]}
        """
            .formatted(
                addresses.stream()
                    .map("{\"ip-address\":\"%s\"}"::formatted)
                    .collect(Collectors.joining(","))));
  }

  @Test
  void agentReportsOnlyTheAddressesOfTheVmsInterfaces() throws Exception {
    agentReports(List.of("10.0.0.51", "fe80::1", "<b>", "2001:db8::51"));
    GuestReport report = inspect("web");
    assertThat(report.addresses()).containsExactly("10.0.0.51", "2001:db8::51");
    assertThat(report.fromAgent()).isTrue();

    agentReports(IntStream.range(1, 200).mapToObj(i -> "10.0.0." + i).toList());
    assertThat(inspect("web").addresses()).hasSize(16);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "{\"return\":[null,{\"ip-addresses\":[null]}]}", "[1"})
  void arpTableReplacesAMissingOrBrokenAgent(String answer) throws Exception {
    if (!answer.isEmpty()) {
      host.answer("qemu-agent-command", 0, answer);
    }
    GuestReport report = inspect("web");
    assertThat(report.addresses()).containsExactly("10.0.0.50");
    assertThat(report.fromAgent()).isFalse();
  }

  @Test
  void countersOfAllDevicesAreAdded() throws Exception {
    assertThat(inspect("web").counters())
        .isEqualTo(
            new GuestCounters(
                Optional.of(2L),
                Optional.of(2500L),
                Optional.of(1L << 20),
                Optional.of(300L),
                Optional.of(10L),
                Optional.of(7L),
                Optional.of(8L)));
  }

  @Test
  void xenReportsCpuAndMemory() throws Exception {
    GuestReport report = inspect("mail");
    assertThat(report.counters().cpus()).contains(2L);
    assertThat(report.counters().cpuMillis()).contains(12_500L);
    assertThat(report.counters().memoryBytes()).contains(512L << 20);
    assertThat(report.addresses()).containsExactly("10.0.0.50");
  }

  @AfterEach
  void noFileWasChanged() {
    assertThat(host.paths(PathUse.WRITE, PathUse.DELETE)).isEmpty();
  }
}
