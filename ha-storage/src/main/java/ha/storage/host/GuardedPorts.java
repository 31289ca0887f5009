package ha.storage.host;

import ha.agents.libvirt.NativeTransport;
import ha.api.Replica;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdDump;
import ha.host.nft.GuardedPort;
import ha.host.schedule.CoreSnapshot;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.MigrationSettings;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.PrivateNetwork;
import ha.model.volume.ManagedVolume;
import ha.storage.job.VolumeResources;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the ports on which this node accepts storage and migration traffic.
 *
 * <p>The packets of a peer can arrive on another interface: with a routed link, or if two links
 * share a switch and the wrong port has answered an ARP request. The peer's address is therefore
 * exempt, except while the peer is off.
 */
record GuardedPorts(NodeName self, StorageHost host, CoreSnapshot state) {
  private static final Pattern OCFS2_SECTION = Pattern.compile("(?m)^(?=\\S)");
  private static final Pattern OCFS2_KEY = Pattern.compile("(?m)^\\s+(\\w+)\\s*=\\s*(\\S+)");

  /** The ports of the managed volumes, of OCFS2 and of migrations. It starts no program. */
  List<GuardedPort> configured() throws IOException, InterruptedException {
    List<GuardedPort> ports = new ArrayList<>(migration());
    for (ManagedVolume volume : state.record().volumes()) {
      if (!volume.hasFiles() && !volume.isSingle() && volume.nodes().contains(self)) {
        ports.addAll(replication(volume));
      }
    }
    if (VolumeResources.ocfs2Stack(definitions()).isPresent()) {
      ports.addAll(ocfs2(host.read(Ocfs2Files.CLUSTER_CONF).orElse("")));
    }
    return ports;
  }

  /** The screens of Xen guests are on local TCP ports, and have no password. */
  boolean hasScreens() throws IOException, InterruptedException {
    return definitions().servers().contains(self)
        && definitions().vmResources().findAny().isPresent()
        && host.read("/sys/hypervisor/type").map(String::strip).equals(Optional.of("xen"))
        && host.read("/proc/xen/capabilities").orElse("").contains("control_d");
  }

  /** False if no node has a port to guard. */
  static boolean mayExistIn(Definitions definitions) {
    return definitions.vmResources().findAny().isPresent()
        || definitions.primitives().stream().anyMatch(DrbdVolumes::isOne)
        || VolumeResources.ocfs2Stack(definitions).isPresent();
  }

  /** The DRBD resources that the cluster runs on this node, but has not created. */
  Set<String> manualResources() {
    Set<String> names = new TreeSet<>();
    Optional.ofNullable(state.record().attributes().get(self)).stream()
        .flatMap(own ->
            own.subMap(Replica.PREFIX, Replica.PREFIX + Character.MAX_VALUE).values().stream())
        .map(words -> Replica.read(self, words).device())
        .filter(name -> !name.isEmpty())
        .forEach(names::add);
    state.record().volumes().forEach(volume -> names.remove(volume.name().value()));
    return names;
  }

  /** Their peers need not be nodes, and are always exempt. */
  List<GuardedPort> manual() throws IOException, InterruptedException {
    List<GuardedPort> ports = new ArrayList<>();
    Set<String> names = manualResources();
    if (names.isEmpty()) {
      return ports;
    }
    DrbdDump dump = new StorageTools(host).query(DrbdDriver.dumpAll());
    for (String name : names) {
      List<DrbdDump.DrbdAddress> ends = dump.addresses(name);
      for (DrbdDump.DrbdAddress end : ends) {
        if (host.hasAddress(end.host())) {
          Stream<String> others = ends.stream().map(DrbdDump.DrbdAddress::host);
          ports.addAll(port(end.host(), end.port(), end.port(), others));
        }
      }
    }
    return ports;
  }

  /** The file has the addresses that DRBD uses, which an administrator may have changed. */
  private List<GuardedPort> replication(ManagedVolume volume)
      throws IOException, InterruptedException {
    String file = host.read(DrbdConfigFile.path(volume)).orElse("");
    ManagedVolume.Backing own = volume.on(self).orElseThrow();
    ManagedVolume.Backing peer = volume.peerOf(own);
    return port(
        DrbdConfigFile.addressIn(file, self).orElse(own.address()),
        volume.port(),
        volume.port(),
        Stream.of(DrbdConfigFile.addressIn(file, peer.node()).orElse(peer.address()))
            .filter(_ -> mayBeRunning(peer.node())));
  }

  private List<GuardedPort> ocfs2(String file) {
    Map<String, Map<String, String>> nodes = new TreeMap<>();
    OCFS2_SECTION
        .splitAsStream(file)
        .filter(section -> section.startsWith("node:"))
        .forEach(section -> {
          Map<String, String> keys = new TreeMap<>();
          OCFS2_KEY.matcher(section).results().forEach(key -> keys.put(key.group(1), key.group(2)));
          nodes.put(keys.getOrDefault("name", ""), keys);
        });
    Map<String, String> own = nodes.getOrDefault(self.value(), Map.of());
    String port = own.getOrDefault("ip_port", "");
    if (!port.matches("[0-9]{1,5}")) {
      return List.of();
    }
    definitions().nodes().keySet().stream()
        .filter(node -> !mayBeRunning(node))
        .forEach(node -> nodes.remove(node.value()));
    return port(
        own.getOrDefault("ip_address", ""),
        Integer.parseInt(port),
        Integer.parseInt(port),
        nodes.values().stream().map(node -> node.getOrDefault("ip_address", "")));
  }

  private List<GuardedPort> migration() {
    var network = new PrivateNetwork(MigrationSettings.of(definitions()).privateNetwork());
    List<String> peers =
        definitions().nodes().keySet().stream()
            .filter(this::mayBeRunning)
            .flatMap(node -> privateLinks(network, node))
            .toList();
    return privateLinks(network, self)
        .filter(_ -> definitions().servers().contains(self))
        .flatMap(own ->
            port(own, NativeTransport.FIRST_PORT, NativeTransport.LAST_PORT, peers.stream())
                .stream())
        .toList();
  }

  private Stream<String> privateLinks(PrivateNetwork network, NodeName node) {
    return Optional.ofNullable(definitions().nodes().get(node)).stream()
        .flatMap(definition -> definition.links().stream())
        .filter(link -> network.privateAddress(link).isPresent());
  }

  /** A node in maintenance keeps its replicas while its daemon is stopped. */
  private boolean mayBeRunning(NodeName node) {
    ClusterRecord record = state.record();
    return record.members().containsKey(node) || state.inMaintenance(node);
  }

  /** Empty for a loopback address, which Linux accepts on no other interface. */
  private static List<GuardedPort> port(String own, int first, int last, Stream<String> exempt) {
    List<InetAddress> peers = exempt.flatMap(GuardedPorts::numeric).toList();
    return numeric(own)
        .filter(address -> !address.isLoopbackAddress())
        .map(address -> new GuardedPort(address, first, last, peers))
        .toList();
  }

  private static Stream<InetAddress> numeric(String address) {
    try {
      return Stream.of(InetAddress.ofLiteral(address));
    } catch (IllegalArgumentException e) {
      return Stream.empty();
    }
  }

  private Definitions definitions() {
    return state.definitions().orElseThrow();
  }
}
