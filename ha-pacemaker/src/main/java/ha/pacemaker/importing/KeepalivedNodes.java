package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Derives nodes and links from {@code unicast_src_ip} and {@code unicast_peer}. Each network that
 * the instances use becomes one link of every node.
 */
final class KeepalivedNodes {
  private static final int MAX_LINKS = 8;
  private static final String SOURCE = "unicast_src_ip";
  private static final String PEERS = "unicast_peer";

  private final DraftDefinitions draft;
  private final SequencedMap<String, KeepalivedBlock> views;
  private final SourcePosition start;

  /** The addresses that are links in the result. */
  private final Set<InetAddress> links = new HashSet<>();

  /** How each address is first written. */
  private final Map<InetAddress, String> spellings = new HashMap<>();

  /** One host's own address on a network, if the file has it, and the addresses of its peers. */
  private record Network(Optional<InetAddress> own, Set<InetAddress> peers) {}

  KeepalivedNodes(
      DraftDefinitions draft, SequencedMap<String, KeepalivedBlock> views, SourcePosition start) {
    this.draft = draft;
    this.views = views;
    this.start = start;
  }

  /** Adds the nodes, and returns the node name of each host. */
  Map<String, String> add() {
    Map<String, String> names = views.size() == 1 ? oneHost() : severalHosts();
    views.forEach((host, view) -> {
      routerId(view)
          .filter(id -> id.value().equals(names.get(host)))
          .ifPresent(draft.statements::valueHandled);
      view.all("vrrp_instance").forEach(this::account);
    });
    draft.notes.toDo(
        start,
        "the node names and addresses may be incomplete, because keepalived does not need them",
        "under 'nodes', give each node the name that uname -n prints, and enter its address on each"
            + " network");
    return names;
  }

  private static Optional<InputStatement> routerId(KeepalivedBlock view) {
    return view.all("global_defs").reversed().stream()
        .flatMap(block -> block.last("router_id").stream())
        .filter(id -> !id.value().isEmpty())
        .findFirst();
  }

  private Optional<InetAddress> address(String word) {
    String text = word.replaceFirst("/\\d+$", "");
    Optional<InetAddress> address = AddressSyntax.address(text).filter(a -> !a.isAnyLocalAddress());
    address.ifPresent(found -> spellings.putIfAbsent(found, text));
    return address;
  }

  private Optional<InetAddress> source(KeepalivedBlock instance) {
    return instance.last(SOURCE).flatMap(statement -> address(statement.value()));
  }

  private List<Network> networks(KeepalivedBlock view) {
    List<KeepalivedBlock> instances = view.all("vrrp_instance");
    Set<InetAddress> own = new HashSet<>();
    Map<String, InetAddress> byInterface = new HashMap<>();
    for (KeepalivedBlock instance : instances) {
      source(instance).ifPresent(own::add);
      source(instance).ifPresent(found -> byInterface.putIfAbsent(device(instance), found));
    }
    Map<Object, Network> networks = new LinkedHashMap<>();
    for (KeepalivedBlock instance : instances) {
      List<InetAddress> peers =
          instance.entries(PEERS).stream()
              .flatMap(peer -> address(peer.keyword()).stream())
              .filter(peer -> !own.contains(peer))
              .toList();
      String device = device(instance) + peers.stream().findFirst().map(AddressSyntax::bits);
      Optional<InetAddress> source =
          source(instance)
              .or(() -> Optional.ofNullable(byInterface.get(device(instance))))
              .filter(found -> peers.stream().allMatch(p -> p.getClass() == found.getClass()));
      if (source.isPresent() || !peers.isEmpty()) {
        Object key = source.isPresent() ? source.get() : device;
        networks.computeIfAbsent(key, _ -> new Network(source, new LinkedHashSet<>()));
        networks.get(key).peers().addAll(peers);
      }
    }
    return List.copyOf(networks.values());
  }

  private static String device(KeepalivedBlock instance) {
    return instance.last("interface").map(InputStatement::value).orElse("");
  }

  /** The file is that of one node, so the peers have no names. */
  private Map<String, String> oneHost() {
    KeepalivedBlock view = views.firstEntry().getValue();
    List<Network> all = networks(view);
    int peers = all.stream().mapToInt(network -> network.peers().size()).max().orElse(0);
    List<Network> complete = new ArrayList<>();
    Set<InetAddress> seen = new HashSet<>();
    for (Network network : all) {
      boolean distinct = network.peers().stream().noneMatch(seen::contains);
      if (network.peers().size() == peers && distinct && complete.size() < MAX_LINKS) {
        complete.add(network);
        seen.addAll(network.peers());
      }
    }
    Optional<InputStatement> id = routerId(view);
    String here =
        node(
            id.map(InputStatement::at).orElse(start),
            id.map(InputStatement::value).orElse("this-node"),
            complete.stream().map(Network::own).toList());
    Comparator<InetAddress> byNumber =
        Comparator.comparing(InetAddress::getAddress, Arrays::compareUnsigned);
    for (int i = 0; i < Math.max(1, peers); i++) {
      int index = i;
      List<Optional<InetAddress>> addresses =
          complete.stream()
              .map(network -> network.peers().stream().sorted(byNumber).skip(index).findFirst())
              .toList();
      String name =
          peers == 0
              ? KeepalivedPreprocessor.OTHER_HOST
              : "node-" + spellings.get(addresses.getFirst().orElseThrow());
      node(start, DraftDefinitions.named(name), addresses);
    }
    if (peers > 0 && complete.size() > 1) {
      draft.notes.changed(
          start,
          "the unicast peers on " + complete.size() + " networks are assumed to be the same nodes",
          "under 'nodes', check that the addresses in each list of links belong to one node");
    }
    return Map.of(views.firstEntry().getKey(), here);
  }

  /**
   * Takes the node names from the file's host conditions. With two nodes, each node's peer address
   * belongs to the other node.
   */
  private Map<String, String> severalHosts() {
    List<String> hosts = List.copyOf(views.keySet());
    List<List<Network>> networks = views.values().stream().map(this::networks).toList();
    int count = Math.min(MAX_LINKS, networks.stream().mapToInt(List::size).max().orElse(0));
    Map<String, String> names = new LinkedHashMap<>();
    for (int h = 0; h < hosts.size(); h++) {
      List<Network> own = networks.get(h);
      List<Network> other = hosts.size() == 2 ? networks.get(1 - h) : List.of();
      List<Optional<InetAddress>> addresses =
          IntStream.range(0, count)
              .mapToObj(i ->
                  element(own, i)
                      .flatMap(Network::own)
                      .filter(address -> !links.contains(address))
                      .or(() ->
                          element(other, i)
                              .filter(network -> network.peers().size() == 1)
                              .map(network -> network.peers().iterator().next())))
              .toList();
      names.put(hosts.get(h), node(start, hosts.get(h), addresses));
    }
    return names;
  }

  private static Optional<Network> element(List<Network> networks, int index) {
    return networks.stream().skip(index).findFirst();
  }

  /** Adds a node. A host name stands in for each address that is not known. */
  private String node(SourcePosition at, String wanted, List<Optional<InetAddress>> addresses) {
    String name = draft.unusedNode(at, wanted);
    List<String> written = new ArrayList<>();
    for (Optional<InetAddress> address : addresses) {
      String placeholder = DraftDefinitions.hostName(name);
      written.add(
          address
              .filter(links::add)
              .map(spellings::get)
              .orElse(
                  written.isEmpty() ? placeholder : placeholder + "-link" + (written.size() + 1)));
    }
    draft.node(name, written.isEmpty() ? List.of(DraftDefinitions.hostName(name)) : written);
    return name;
  }

  private void account(KeepalivedBlock instance) {
    instance
        .last(SOURCE)
        .filter(statement -> isLink(statement, statement.value()))
        .ifPresent(draft.statements::valueHandled);
    instance.all(PEERS).stream()
        .filter(list -> !list.inside().isEmpty() && list.statement().arguments().isEmpty())
        .forEach(list -> draft.statements.handled(list.statement()));
    for (InputStatement peer : instance.entries(PEERS)) {
      if (isLink(peer, peer.keyword()) && peer.arguments().isEmpty()) {
        draft.statements.handled(peer);
      } else if (!peer.arguments().isEmpty()) {
        draft.statements.leftOut(peer, "only the address of a peer is imported");
      }
    }
  }

  /** Whether the address became a link. If not, the statement is reported. */
  private boolean isLink(InputStatement statement, String word) {
    Optional<InetAddress> address = address(word);
    if (address.filter(links::contains).isPresent()) {
      return true;
    }
    draft.statements.toDo(
        statement,
        address.isEmpty()
            ? "this is not an IP address"
            : "the import cannot determine which node has this address",
        "add the address to the 'links' list of its node; every node needs one link on each"
            + " network");
    return false;
  }
}
