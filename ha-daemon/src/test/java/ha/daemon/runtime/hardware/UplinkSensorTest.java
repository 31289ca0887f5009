package ha.daemon.runtime.hardware;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.libvirt.LibvirtDefinition;
import ha.agents.xen.XenDefinition;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ledger.ClusterUplinks;
import ha.model.ledger.LastingAttributes;
import ha.model.vm.UplinkReport;
import ha.model.vm.UplinkState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UplinkSensorTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");

  private final Path net;
  private final UplinkSensor sensor;
  private final ClusterUplinks cluster = new ClusterUplinks(new TreeMap<>());
  private MonoTime now = new MonoTime(0);

  /** A bridge with a running KVM guest and a running Xen guest. */
  UplinkSensorTest(@TempDir Path net) throws IOException {
    this.net = net;
    this.sensor = new UplinkSensor(ALICE, net);
    write("br0/bridge/stp_state", "0");
    write("br0/carrier", "1");
    attach("br0", "vnet0");
    write("vnet0/tun_flags", "0x5002");
    attach("br0", "vif3.0");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(net.resolve(file).getParent());
    Files.writeString(net.resolve(file), text + "\n");
  }

  private void attach(String upper, String lower) throws IOException {
    write(lower + "/carrier", "1");
    if (upper.equals("br0")) {
      write(lower + "/brport/state", "3");
    }
    Files.createSymbolicLink(net.resolve(upper + "/lower_" + lower), Path.of("..", lower));
  }

  private UplinkState after(int seconds) {
    now = now.plus(Duration.ofSeconds(seconds));
    return sensor.read(UplinkReport.EMPTY, Set.of("br0"), cluster, now, Instant.EPOCH).state("br0");
  }

  private UplinkState carrier(String port, int value) throws IOException {
    write(port + "/carrier", Integer.toString(value));
    return after(1);
  }

  @Test
  void aVlanOnABondNeedsOnePort() throws IOException {
    attach("br0", "bond0.7");
    attach("bond0.7", "bond0");
    attach("bond0", "eno1");
    attach("bond0", "eno2");
    assertThat(carrier("eno1", 0)).isEqualTo(UplinkState.UP);
    assertThat(carrier("eno2", 0)).isEqualTo(UplinkState.LOST);
    assertThat(carrier("eno1", 1)).isEqualTo(UplinkState.UP);
  }

  @Test
  void aBridgeWithoutAPortIsInternal() {
    cluster.nodes().put(BOB, UplinkReport.EMPTY.withUp("br0"));
    assertThat(after(1)).isEqualTo(UplinkState.ABSENT);
  }

  @Test
  void aPortThatIsMissingAfterARebootIsLost() throws IOException {
    attach("br0", "eno1");
    var kept =
        new TreeMap<>(
            new UplinkSensor(ALICE, net)
                .read(UplinkReport.EMPTY, Set.of("br0"), cluster, now, Instant.EPOCH)
                .attributes());
    kept.keySet().removeIf(name -> !LastingAttributes.is(name));
    cluster.nodes().put(ALICE, UplinkReport.of(kept));
    cluster.nodes().put(BOB, UplinkReport.EMPTY.withUp("br0"));
    Files.delete(net.resolve("br0/lower_eno1"));
    assertThat(after(1)).isEqualTo(UplinkState.LOST);
    attach("br0", "eno1np0");
    assertThat(after(1)).isEqualTo(UplinkState.UP);
  }

  @Test
  void aPortThatWasNeverConnectedCountsOnlyIfAnotherNodeHasTheNetwork() throws IOException {
    attach("br0", "eno1");
    assertThat(carrier("eno1", 0)).isEqualTo(UplinkState.ABSENT);
    cluster.nodes().put(BOB, UplinkReport.EMPTY.withUp("br0"));
    assertThat(after(1)).isEqualTo(UplinkState.LOST);
  }

  @ParameterizedTest
  @CsvSource({"eno1/carrier", "br0/lower_eno1"})
  void anUnreadableOrMissingPortIsLost(String file) throws IOException {
    cluster.nodes().put(BOB, UplinkReport.EMPTY.withUp("br0"));
    attach("br0", "eno1");
    assertThat(after(1)).isEqualTo(UplinkState.UP);
    Files.delete(net.resolve(file));
    assertThat(after(1)).isEqualTo(UplinkState.LOST);
  }

  @Test
  void aPortThatIsStillLearningIsNotConnected() throws IOException {
    attach("br0", "eno1");
    assertThat(after(1)).isEqualTo(UplinkState.UP);
    write("eno1/brport/state", "2");
    assertThat(after(1)).isEqualTo(UplinkState.LOST);
  }

  @Test
  void aFlappingPortStaysLostUntilItIsStable() throws IOException {
    attach("br0", "eno1");
    after(1);
    carrier("eno1", 0);
    assertThat(carrier("eno1", 1)).isEqualTo(UplinkState.UP);
    for (int i = 0; i < 40; i++) {
      assertThat(carrier("eno1", i % 2)).isEqualTo(UplinkState.LOST);
    }
    assertThat(after(15)).isEqualTo(UplinkState.UP);
  }

  @Test
  void theBypassAvoidsTheNetworkThatThePeerHasLost() throws IOException {
    attach("br0", "eno1");
    write("eno2/carrier", "1");
    after(1);
    assertThat(sensor.bypass(List.of("br0", "eno2"), Optional::of, cluster)).isEmpty();
    cluster.nodes().put(BOB, UplinkReport.EMPTY.withLost("br0", Instant.EPOCH));
    assertThat(sensor.bypass(List.of("br0", "eno2"), Optional::of, cluster)).contains("eno2");
    assertThat(sensor.bypass(List.of("eno2"), Optional::of, cluster)).isEmpty();
  }

  @Test
  void findsTheInterfacesInADefinition() throws IOException {
    write(
        "etc/libvirt/qemu/networks/lan.xml",
        "<network><forward mode='bridge'/><bridge name='br7'/></network>");
    String xml =
        """
        <domain type='kvm'><name>web</name><devices>
          <interface type='bridge'><source bridge='br0'/></interface>
          <interface type='direct'><source dev='eno3'/></interface>
          <interface type='network'><source network='lan'/></interface>
        </devices></domain>
        """;
    assertThat(new LibvirtDefinition(xml).hostInterfaces(net))
        .containsExactly("br0", "eno3", "br7");

    XenDefinition xen = new XenDefinition("vif = ['bridge=br0', 'mac=00:16:3e:00:00:01']");
    assertThat(xen.hostInterfaces(net)).containsExactly("br0", "xenbr0");
    write("etc/xen/xl.conf", "vif.default.bridge=\"br5\"");
    assertThat(xen.hostInterfaces(net)).containsExactly("br0", "br5");
  }
}
