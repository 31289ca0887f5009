package ha.daemon.runtime.config;

import ha.core.api.config.LinkChanges;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The link addresses in use. Changed addresses take effect only after all daemons restart: a node
 * keeps listening on its old address, so its peers keep sending there. Added and removed nodes take
 * effect immediately.
 *
 * @param overrides replace configured addresses
 * @param own the addresses of this node
 * @param peers the addresses of the other nodes
 * @param needRestart one message for each change that is not active yet
 */
public record ActiveLinkAddresses(
    NodeName self,
    int port,
    LinkOverrides overrides,
    List<InetSocketAddress> own,
    SortedMap<NodeName, List<InetSocketAddress>> peers,
    List<String> needRestart) {
  public ActiveLinkAddresses {
    own = List.copyOf(own);
    peers = FixedMap.copyOf(peers);
    needRestart = List.copyOf(needRestart);
  }

  /**
   * The addresses at startup.
   *
   * @throws IllegalArgumentException if a host name cannot be resolved
   */
  public static ActiveLinkAddresses at(
      Definitions definitions, NodeName self, LinkOverrides overrides) {
    int port = definitions.cluster().port();
    TreeMap<NodeName, List<InetSocketAddress>> all = all(definitions, port, overrides);
    List<InetSocketAddress> own = all.getOrDefault(self, List.of());
    all.remove(self);
    return new ActiveLinkAddresses(self, port, overrides, own, all, List.of());
  }

  /**
   * The addresses after a configuration change.
   *
   * @throws IllegalArgumentException as {@link #at}
   */
  public ActiveLinkAddresses after(Definitions definitions) {
    List<String> restart = new ArrayList<>();
    if (definitions.cluster().port() != port) {
      restart.add(
          "the cluster's port is now "
              + definitions.cluster().port()
              + ", but the daemons keep using "
              + port
              + " until they are restarted: "
              + LinkChanges.RESTART);
    }
    TreeMap<NodeName, List<InetSocketAddress>> next = new TreeMap<>();
    all(definitions, port, overrides)
        .forEach((node, wanted) -> {
          List<InetSocketAddress> used = node.equals(self) ? own : peers.getOrDefault(node, wanted);
          if (!used.equals(wanted)) {
            restart.add(
                "the links of "
                    + node
                    + " have changed, but the old ones stay in use until the daemons are restarted:"
                    + " "
                    + LinkChanges.RESTART);
          }
          next.put(node, used);
        });
    next.remove(self);
    return new ActiveLinkAddresses(self, port, overrides, own, next, restart);
  }

  private static TreeMap<NodeName, List<InetSocketAddress>> all(
      Definitions d, int port, LinkOverrides overrides) {
    TreeMap<NodeName, List<InetSocketAddress>> all = new TreeMap<>();
    d.nodes()
        .forEach((name, node) -> {
          if (node.hasLinks()) {
            List<String> links = overrides.linksOf(name, node.links());
            all.put(name, links.stream().map(link -> address(name, link, port)).toList());
          }
        });
    return all;
  }

  private static InetSocketAddress address(NodeName node, String link, int port) {
    try {
      InetAddress address = InetAddress.getByName(link);
      if (address.isLoopbackAddress() && !link.equals(address.getHostAddress())) {
        // Debian's /etc/hosts maps the host's own name to loopback, which peers cannot reach.
        throw new IllegalArgumentException(
            "'"
                + link
                + "', a link of "
                + node
                + ", is "
                + address.getHostAddress()
                + " on this node, and other nodes cannot reach that address; use an IP address in"
                + " the configuration");
      }
      return new InetSocketAddress(address, port);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(
          "cannot resolve '"
              + link
              + "', a link of "
              + node
              + "; use an IP address in the configuration, or add the name to /etc/hosts",
          e);
    }
  }
}
