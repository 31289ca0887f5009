package ha.daemon.runtime.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.guest.ConfiguredVm;
import ha.host.bridge.BridgePort;
import ha.host.bridge.GuestPortQueries;
import ha.host.schedule.VirtualTasks;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.yaml.YamlReader;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GuestPortRepairTest {
  private static final String ATTACH = "ip link set dev vnet0 master br0";

  private final VirtualTasks daemon = new VirtualTasks();
  private final List<String> commands = new ArrayList<>();
  private final Path net;
  private final GuestPortRepair repair;
  private String setting = "";

  GuestPortRepairTest(@TempDir Path net) throws IOException {
    this.net = net;
    var tools = new StorageTools(new LocalStorageHost((command, _) -> answer(command), ""));
    repair = new GuestPortRepair(new NodeName("alice"), net, tools, daemon.tasks);
    write("br0/bridge/vlan_filtering", "0");
    write("vnet0/tun_flags", "0x5002");
    write("vnet0/flags", "0x1003");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(net.resolve(file).getParent());
    Files.writeString(net.resolve(file), text + "\n");
  }

  private CommandOutcome answer(Command command) {
    commands.add(String.join(" ", command.arguments()));
    String xml =
        """
        <domain type='kvm' id='1'><name>web</name><devices>
          <interface type='bridge'><source bridge='br0'/>%s<target dev='vnet0'/></interface>
        </devices></domain>
        """
            .formatted(setting);
    return new CommandOutcome.Exited(
        0, command.arguments().contains("dumpxml") ? xml : "web\n", Duration.ZERO);
  }

  private List<String> run(String clusterOption, String vmOption) throws InterruptedException {
    String yaml =
        """
        cluster: {name: test, fencing: false, %s}
        nodes: {alice: {links: [192.0.2.1]}}
        resources: {web: {agent: libvirt, with: {config: /srv/web.xml}, %s}}
        """
            .formatted(clusterOption, vmOption);
    Definitions definitions = YamlReader.definitionsIn("test", yaml).orElseThrow();
    daemon.publish(definitions, ClusterRecord.EMPTY);
    commands.clear();
    repair.run(ConfiguredVm.all(definitions));
    return commands;
  }

  @ParameterizedTest
  @CsvSource({"maintenance: true, ''", "'', maintenance: true", "'', managed: false"})
  void attachesThePortOnlyAfterMaintenance(String cluster, String vm) throws InterruptedException {
    assertThat(run(cluster, vm)).isEmpty();
    assertThat(run("", "")).endsWith(ATTACH);
  }

  @Test
  void waitsForTheBridge() throws IOException, InterruptedException {
    Files.move(net.resolve("br0"), net.resolve("br1"));
    assertThat(run("", "")).doesNotContain(ATTACH);
    Files.move(net.resolve("br1"), net.resolve("br0"));
    assertThat(run("", "")).containsExactly(ATTACH);
  }

  @Test
  void asksOnlyOnceAboutAForeignPort() throws IOException, InterruptedException {
    write("vnet0/master/ifindex", "3");
    assertThat(run("", "")).isEmpty();
    write("tap0/tun_flags", "0x1002");
    write("tap0/flags", "0x1003");
    assertThat(run("", "")).isNotEmpty().allMatch(command -> command.startsWith("virsh"));
    assertThat(run("", "")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"<port isolated='yes'/>", "<vlan><tag id='7'/></vlan>"})
  void neverLiftsARestrictionOfAPort(String restriction) throws InterruptedException {
    setting = restriction;
    assertThat(run("", "")).isNotEmpty().doesNotContain(ATTACH);
  }

  @Test
  void findsOnlyTheBridgedPortsOfAXenGuest() throws IOException {
    assertThat(GuestPortQueries.xen(3, "vif31.0")).isEmpty();
    var query = GuestPortQueries.xen(3, "vif3.1").orElseThrow();
    assertThat(query.words()).endsWith("/local/domain/0/backend/vif/3/1/bridge");
    assertThat(query.read("/etc/xen/scripts/vif-bridge\nbr0\n"))
        .containsExactly(new BridgePort("vif3.1", "br0"));
    assertThat(query.read("/etc/xen/scripts/vif-route\nxenbr0\n")).isEmpty();
  }
}
