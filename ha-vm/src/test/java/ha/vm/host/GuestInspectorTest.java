package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.guest.ConfiguredVm;
import ha.api.job.VmMessages.GuestCounters;
import ha.api.job.VmMessages.GuestReport;
import ha.model.ResourceId;
import ha.model.yaml.YamlReader;
import ha.storage.host.StorageHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host with one guest of libvirt and one of Xen, which have the same MAC address. */
final class GuestInspectorTest implements StorageHost {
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
  private static final String STATS =
      """
      Domain: 'web'
        cpu.time=2500000000
        balloon.rss=1024
        vcpu.current=2
        net.0.rx.bytes=7
        net.0.tx.bytes=8
        block.0.rd.bytes=100
        block.0.wr.bytes=10
        block.1.rd.bytes=200

      """;
  private static final String XL_LIST =
      """
      Name                                        ID   Mem VCPUs\tState\tTime(s)
      Domain-0                                     0  1024     2     r-----      99.0
      mail                                         3   512     2     -b----      12.5
      """;
  private static final String ARP =
      """
      IP address       HW type     Flags       HW address            Mask     Device
      10.0.0.9         0x1         0x2         52:54:00:ab:00:02     *        br0
      10.0.0.49        0x1         0x0         52:54:00:ab:00:01     *        br0
      10.0.0.50        0x1         0x2         52:54:00:ab:00:01     *        br0
      """;

  private Optional<String> agentAnswer = Optional.empty();

  private GuestReport inspect(String vm) throws Exception {
    var definitions = YamlReader.definitionsIn("test.yaml", YAML).orElseThrow();
    return new GuestInspector(
            this, ConfiguredVm.named(definitions, new ResourceId(vm)).orElseThrow())
        .inspect();
  }

  private void agentReports(List<String> addresses) {
    agentAnswer =
        Optional.of(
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
    agentAnswer = Optional.of(answer).filter(text -> !text.isEmpty());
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

  @Override
  public CommandOutcome run(Command command, Duration timeout) {
    List<String> words = command.arguments();
    if (words.contains("qemu-agent-command")) {
      return new CommandOutcome.Exited(
          agentAnswer.isPresent() ? 0 : 1,
          agentAnswer.orElse("error: Guest agent is not responding"),
          Duration.ZERO);
    }
    return new CommandOutcome.Exited(0, words.contains("xl") ? XL_LIST : STATS, Duration.ZERO);
  }

  @Override
  public Optional<String> read(String path) {
    return Optional.of(ARP).filter(_ -> path.equals("/proc/net/arp"));
  }

  @Override
  public List<String> list(String directory) {
    return List.of();
  }

  @Override
  public boolean hasProgram(String program) {
    return true;
  }

  @Override
  public String fenceHandler() {
    return "";
  }

  @Override
  public void write(String path, String text) {
    throw new AssertionError("wrote " + path);
  }

  @Override
  public void delete(String path) {
    throw new AssertionError("deleted " + path);
  }
}
