package ha.host.nft;

import ha.host.ToolQuery;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands for the cluster's own table of nftables. The table only drops packets, so the rules
 * of other tables still apply to the rest. It needs no connection tracking.
 */
public final class NftDriver {
  public static final String PROGRAM = "nft";

  private static final String TABLE = "inet had";

  /** libxl lets QEMU take the first free one of the displays 0 to 99. */
  private static final String SCREENS = "5900-5999";

  private NftDriver() {}

  /** Fails if the table does not exist. */
  public static ToolQuery<String> table() {
    return ToolQuery.text(List.of(PROGRAM, "list table " + TABLE));
  }

  /**
   * Replaces the table in one transaction, or deletes it if it has nothing to guard. Only the first
   * packet of a connection is examined, so no rule can cut an established one.
   *
   * @param screens whether only root may connect to this host's VNC ports
   */
  public static List<String> replaceTable(List<GuardedPort> ports, boolean screens) {
    List<String> commands = new ArrayList<>(List.of("add table " + TABLE, "delete table " + TABLE));
    if (screens || !ports.isEmpty()) {
      commands.add("add table " + TABLE);
    }
    if (screens) {
      // Only an outgoing packet has the owner of its socket.
      commands.add("add chain " + TABLE + " output { type filter hook output priority 0; }");
      commands.add(
          "add rule %s output oif lo tcp dport %s tcp flags & (syn | ack) == syn meta skuid != 0 drop"
              .formatted(TABLE, SCREENS));
    }
    if (!ports.isEmpty()) {
      commands.add("add chain " + TABLE + " input { type filter hook input priority 0; }");
      commands.add(rule("meta l4proto != tcp accept"));
      commands.add(rule("tcp flags & (syn | ack) != syn accept"));
      commands.add(rule("iif lo accept"));
      // Naming no interface keeps the rules valid when an address moves to a bond or a bridge.
      commands.add(rule("fib daddr . iif type local accept"));
      ports.stream().map(NftDriver::drop).distinct().forEach(commands::add);
    }
    return List.of(PROGRAM, String.join("; ", commands));
  }

  private static String drop(GuardedPort port) {
    String family = port.address() instanceof Inet6Address ? "ip6" : "ip";
    List<String> peers = port.exempt().stream().map(NftDriver::numeric).toList();
    return rule(
        "%s daddr %s tcp dport %s%s drop"
            .formatted(
                family,
                numeric(port.address()),
                port.first() + (port.first() == port.last() ? "" : "-" + port.last()),
                peers.isEmpty()
                    ? ""
                    : " %s saddr != { %s }".formatted(family, String.join(", ", peers))));
  }

  /** nft accepts no scope, such as {@code %eth1}. */
  private static String numeric(InetAddress address) {
    return address.getHostAddress().replaceFirst("%.*", "");
  }

  private static String rule(String text) {
    return "add rule " + TABLE + " input " + text;
  }
}
