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
 * Who we are, who the others are, and over which addresses.
 *
 * @param cluster name of the cluster; nodes of another one are refused
 * @param self our node name
 * @param incarnation this life of the daemon
 * @param ownLinks our address on each link, 1 to 8, literal addresses with the port
 * @param peers the others' addresses, in the same order of links; must not hold {@code self}
 * @param keys the cluster's keys
 * @param nodeKey this node's own
 * @param known the keys without which these peers are not heard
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
  /** Most links between two nodes. */
  public static final int MOST_LINKS = 8;

  public LinksConfig {
    int bytes = cluster.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > Hello.LONGEST_NAME) {
      throw new IllegalArgumentException(
          "cluster name '" + cluster + "' must have 1 to " + Hello.LONGEST_NAME + " bytes");
    }
    known = Map.copyOf(known);
    ownLinks = checked(self, ownLinks);
    peers = checked(self, peers);
  }

  /** A copy that nobody changes. */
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
    if (links.isEmpty() || links.size() > MOST_LINKS) {
      throw new IllegalArgumentException(
          "node " + name + " has " + links.size() + " links; 1 to " + MOST_LINKS + " are allowed");
    }
    for (InetSocketAddress link : links) {
      if (link.isUnresolved() || link.getAddress().isAnyLocalAddress() || link.getPort() == 0) {
        throw new IllegalArgumentException(
            "link " + link + " of node " + name + " must be a literal address with a port");
      }
    }
    return List.copyOf(links);
  }

  /** An end of a link for people; Java's own text begins with a slash. */
  public static String text(InetSocketAddress address) {
    return address.getHostString() + " port " + address.getPort();
  }
}
