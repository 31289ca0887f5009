package ha.daemon.runtime.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.CoreEvent;
import ha.host.schedule.VirtualTasks;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.GuestNetworks;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.vm.NetworkEvidence;
import ha.model.vm.UplinkReport;
import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkProbeWatchTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NetworkEvidence LOST = new NetworkEvidence.PacketsLost(List.of(ALICE, BOB));
  private static final NetworkEvidence NOT_VERIFIED = new NetworkEvidence.PacketsNotVerified();

  private final List<ProbeFrame> wire = new ArrayList<>();
  private final Set<NodeName> blocked = new TreeSet<>();
  private ClusterRecord record = ClusterRecord.EMPTY;
  private Definitions definitions = configuration("192.0.2", "rack: a");
  private int entries;
  private UnaryOperator<byte[]> onTheWay = UnaryOperator.identity();
  private final ProbingNode alice;
  private ProbingNode bob;

  private final class ProbingNode implements ProbePort {
    final VirtualTasks daemon = new VirtualTasks();
    final NodeName name;
    final NetworkProbeWatch watch;
    boolean open;
    boolean paused;
    boolean permitted = true;

    ProbingNode(NodeName name) {
      this.name = name;
      watch = new NetworkProbeWatch(name, daemon.tasks, this::post, _ -> this, false);
      daemon.tasks.onChange((_, _) -> watch.runSoon());
      UplinkReport.EMPTY
          .withUp("br0")
          .changesSince(UplinkReport.EMPTY)
          .forEach((key, value) -> post(new CoreEvent.AttributeSet(key, value)));
    }

    void post(CoreEvent event) {
      if (event instanceof CoreEvent.AttributeSet set) {
        commit(
            new LedgerEntry.AttributeChanged(
                Instant.EPOCH, name, set.attribute(), set.value(), ""));
      }
    }

    @Override
    public int mtu() {
      return 1500;
    }

    @Override
    public long address() {
      return name.equals(ALICE) ? 1 : 2;
    }

    @Override
    public boolean connect() throws IOException {
      if (!permitted) {
        throw new IOException("not permitted");
      }
      if (!open) {
        wire.removeIf(one -> one.destination() == address()); // A new port has an empty queue.
      }
      open = true;
      return true;
    }

    @Override
    public void send(ProbeFrame frame) {
      if (!blocked.contains(name)) {
        wire.add(ProbeFrame.parse(onTheWay.apply(frame.bytes())).orElseThrow());
      }
    }

    @Override
    public List<ProbeFrame> receive() {
      List<ProbeFrame> own = wire.stream().filter(one -> one.destination() == address()).toList();
      wire.removeAll(own);
      return own;
    }

    @Override
    public void close() {
      open = false;
    }
  }

  NetworkProbeWatchTest() {
    beginTerm(1);
    alice = new ProbingNode(ALICE);
    bob = new ProbingNode(BOB);
  }

  private static Definitions configuration(String subnet, String attribute) {
    String yaml =
        """
        cluster: {name: test, fencing: false}
        nodes: {alice: {links: [%s.1]}, bob: {links: [%s.2], attributes: {%s}}}
        """
            .formatted(subnet, subnet, attribute);
    return YamlReader.definitionsIn("test", yaml).orElseThrow();
  }

  private void beginTerm(int bootOfBob) {
    var members = new TreeMap<>(Map.of(ALICE, new Incarnation(1), BOB, new Incarnation(bootOfBob)));
    commit(new LedgerEntry.TermBegan(Instant.EPOCH, new Term(bootOfBob), ALICE, members));
  }

  private void commit(LedgerEntry entry) {
    record = record.apply(new Position(new Term(1), ++entries), entry);
  }

  private NetworkEvidence after(int seconds) {
    for (int i = 0; i < seconds; i++) {
      for (ProbingNode node : List.of(alice, bob)) {
        if (!node.paused) {
          node.daemon.publish(definitions, record);
          node.daemon.pass(Duration.ofSeconds(1));
        }
      }
    }
    return new GuestNetworks(record).evidence("br0", Set.of(ALICE, BOB));
  }

  private void assertPassesAfter(int seconds) {
    assertThat(after(seconds)).isInstanceOf(NetworkEvidence.PacketsPass.class);
  }

  @Test
  void aLossInOneDirectionSurvivesARebootAndEndsWithItsCause() {
    assertPassesAfter(6);
    blocked.add(BOB);
    assertPassesAfter(15);
    assertThat(after(30)).isEqualTo(LOST);
    beginTerm(2);
    bob = new ProbingNode(BOB);
    assertThat(after(0)).isEqualTo(NOT_VERIFIED);
    assertThat(after(15)).isEqualTo(LOST);
    blocked.clear();
    assertPassesAfter(20);
  }

  @Test
  void aNetworkThatNeverReachedThePeerIsNotVerified() {
    blocked.add(BOB);
    assertThat(after(120)).isEqualTo(NOT_VERIFIED);
  }

  @Test
  void aBondThatReplacesTheSourceAddressIsNoFault() {
    assertPassesAfter(6);
    onTheWay =
        frame -> {
          Arrays.fill(frame, 6, 12, (byte) 0x42);
          return frame;
        };
    assertPassesAfter(60);
  }

  @Test
  void theShorterPacketsOfVersion12Pass() {
    onTheWay = frame -> Arrays.copyOf(frame, 60);
    assertPassesAfter(60);
  }

  @Test
  void aPausedPeerIsNoFault() {
    assertPassesAfter(6);
    bob.paused = true;
    assertThat(after(120)).isEqualTo(NOT_VERIFIED);
    bob.paused = false;
    for (int i = 0; i < 20; i++) {
      assertThat(after(1)).isNotEqualTo(LOST);
    }
    assertPassesAfter(0);
  }

  @Test
  void sendsNothingToAPeerWithoutAPort() {
    bob.permitted = false;
    assertThat(after(90)).isEqualTo(NOT_VERIFIED);
    assertThat(wire).isEmpty();
    bob.permitted = true;
    assertPassesAfter(70);
  }

  @ParameterizedTest
  @CsvSource({"network-test: false, false", "maintenance: true, true"})
  void aSuspendedTestHasNoPort(String attribute, boolean remembers) {
    assertPassesAfter(6);
    blocked.add(BOB);
    definitions = configuration("192.0.2", attribute);
    assertThat(after(60)).isEqualTo(NOT_VERIFIED);
    assertThat(bob.open).isFalse();
    definitions = configuration("192.0.2", "rack: a");
    assertThat(after(60)).isEqualTo(remembers ? LOST : NOT_VERIFIED);
  }

  @Test
  void aClusterOnOneHostGetsNoPort() {
    definitions = configuration("127.0.0", "rack: a");
    assertThat(after(20)).isEqualTo(NOT_VERIFIED);
    assertThat(alice.open).isFalse();
  }

  @Test
  void eachIdleNodeWritesOneEntryInTenMinutes() {
    assertPassesAfter(20);
    int before = entries;
    assertPassesAfter(600);
    assertThat(entries - before).isEqualTo(2);
  }
}
