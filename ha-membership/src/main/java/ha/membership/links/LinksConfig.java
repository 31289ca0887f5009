package ha.membership.links;

import ha.model.Incarnation;
import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The identity, addresses and keys of this node and its peers.
 *
 * @param cluster the cluster name; nodes of other clusters are rejected
 * @param self this node's name
 * @param incarnation the daemon's incarnation
 * @param ownLinks this node's IP address and port on each of 1 to 8 links
 * @param peers the peers' addresses, in the same link order; must not contain {@code self}
 * @param keys the cluster keys
 * @param nodeKey this node's private key
 * @param known the public keys that these peers must use
 */
public record LinksConfig(
    String cluster,
    NodeName self,
    Incarnation incarnation,
    List<InetSocketAddress> ownLinks,
    SortedMap<NodeName, List<InetSocketAddress>> peers,
    KeyRing keys,
    PrivateNodeKey nodeKey,
    Map<NodeName, NodeKey> known,
    LinksTuning tuning) {
  /** The maximum number of links between two nodes. */
  public static final int MAX_LINKS = 8;

  public LinksConfig {
    int bytes = cluster.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > Hello.MAX_NAME) {
      throw new IllegalArgumentException(
          "cluster name '" + cluster + "' must have 1 to " + Hello.MAX_NAME + " bytes");
    }
    known = Map.copyOf(known);
    ownLinks = checked(self, ownLinks);
    peers = checked(self, peers);
  }

  /** Validates the peers and returns an immutable copy. */
  static SortedMap<NodeName, List<InetSocketAddress>> checked(
      NodeName self, Map<NodeName, List<InetSocketAddress>> peers) {
    TreeMap<NodeName, List<InetSocketAddress>> copy = new TreeMap<>();
    peers.forEach((name, links) -> {
      if (name.equals(self)) {
        throw new IllegalArgumentException("node " + self + " is listed as a peer of itself");
      }
      copy.put(name, checked(name, links));
    });
    return Collections.unmodifiableSortedMap(copy);
  }

  private static List<InetSocketAddress> checked(NodeName name, List<InetSocketAddress> links) {
    if (links.isEmpty() || links.size() > MAX_LINKS) {
      throw new IllegalArgumentException(
          "node " + name + " has " + links.size() + " links; 1 to " + MAX_LINKS + " are allowed");
    }
    for (InetSocketAddress link : links) {
      if (link.isUnresolved() || link.getAddress().isAnyLocalAddress() || link.getPort() == 0) {
        throw new IllegalArgumentException(
            "link " + link + " of node " + name + " must be a literal address with a port");
      }
    }
    return List.copyOf(links);
  }

  /** Formats an address for messages, without the slash that {@code toString} adds. */
  public static String text(InetSocketAddress address) {
    return address.getHostString() + " port " + address.getPort();
  }
}
