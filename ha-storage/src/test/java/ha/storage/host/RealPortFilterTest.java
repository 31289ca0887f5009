package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentSettings;
import ha.host.nft.GuardedPort;
import ha.host.nft.NftDriver;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules in a kernel. The server, its peer and the LAN are namespaces of the test. */
@NeedsRoot
final class RealPortFilterTest {
  /** The arguments are the commands for nft: with an exempt peer, without it, and without ports. */
  private static final String SCRIPT =
      """
      mount -t tmpfs tmpfs /run
      ip link set lo up
      cable() {
        ip netns add $1
        ip link add $1 type veth peer name eth0 netns $1
        ip address add 10.$2.0.1/24 dev $1
        ip address add fd00:$2::1/64 dev $1 nodad
        ip link set $1 up
        ip -n $1 address add 10.$2.0.2/24 dev eth0
        ip -n $1 address add fd00:$2::2/64 dev eth0 nodad
        ip -n $1 link set eth0 up
        ip -n $1 route add default via 10.$2.0.1
        ip -n $1 route add default via fd00:$2::1
      }
      cable peer 1
      cable lan 2
      # The peer also has a port in the LAN.
      ip link add spare type veth peer name eth1 netns peer
      ip address add 10.3.0.1/24 dev spare
      ip link set spare up
      ip -n peer link set eth1 up
      echo 0 | tee /proc/sys/net/ipv4/conf/*/rp_filter >/dev/null
      nft 'add table inet owner; add chain inet owner input { type filter hook input priority 0; }
           add rule inet owner input tcp dport 7901 drop'
      owner=$(nft list ruleset)

      # A closed port answers, unless a rule drops the packet.
      try() {
        ip netns exec $2 nc -zv -w 2 $3 $4 2>&1 | grep -q refused && echo "$1: open" || echo "$1: dropped"
      }
      try "LAN without rules" lan 10.1.0.1 7900
      nft "$1"; nft "$1"
      try "link" peer 10.1.0.1 7900
      try "link, IPv6" peer fd00:1::1 7900
      try "LAN" lan 10.1.0.1 7900
      try "LAN, IPv6" lan fd00:1::1 7900
      try "LAN, other port" lan 10.1.0.1 22
      try "LAN, other address" lan 10.2.0.1 7900
      try "owner's rule" peer 10.1.0.1 7901
      ip -n peer route add 10.1.0.1/32 dev eth1 src 10.1.0.2
      try "online peer through the LAN" peer 10.1.0.1 7900
      nft "$2"
      try "offline peer through the LAN" peer 10.1.0.1 7900
      nft "$3"
      test "$(nft list ruleset)" = "$owner"
      """;

  @Test
  void dropsOnlyConnectionsFromOtherInterfaces() throws IOException, InterruptedException {
    Needs.root();
    Needs.program(Path.of("/usr/sbin/nft"), "nftables");
    Needs.program(Path.of("/usr/bin/nc"), "netcat-openbsd");
    var tools = new StorageTools(new LocalStorageHost(AgentSettings.nowhere().commands(), ""));

    String output =
        tools.query(
            "unshare",
            "--net",
            "--mount",
            "sh",
            "-ec",
            SCRIPT,
            "sh",
            rules(List.of(InetAddress.ofLiteral("10.1.0.2"), InetAddress.ofLiteral("fd00:1::2"))),
            rules(List.of()),
            NftDriver.replaceTable(List.of(), false).getLast());

    assertThat(output)
        .isEqualTo(
            """
            LAN without rules: open
            link: open
            link, IPv6: open
            LAN: dropped
            LAN, IPv6: dropped
            LAN, other port: open
            LAN, other address: open
            owner's rule: dropped
            online peer through the LAN: open
            offline peer through the LAN: dropped
            """);
  }

  @Test
  void onlyRootReachesAScreen() throws IOException, InterruptedException {
    Needs.root();
    Needs.program(Path.of("/usr/sbin/nft"), "nftables");
    Needs.program(Path.of("/usr/bin/nc"), "netcat-openbsd");
    String script =
        """
        ip link set lo up
        try() {
          setpriv --reuid $1 nc -zv -w 2 $2 $3 2>&1 | grep -q refused && echo open || echo dropped
        }
        try 65534 127.0.0.1 5900
        nft "$1"
        try 65534 127.0.0.1 5900; try 65534 ::1 5999
        try 0 127.0.0.1 5900; try 65534 127.0.0.1 6000
        """;
    String rules = NftDriver.replaceTable(List.of(), true).getLast();
    var tools = new StorageTools(new LocalStorageHost(AgentSettings.nowhere().commands(), ""));
    assertThat(tools.query("unshare", "--net", "sh", "-ec", script, "sh", rules).lines())
        .containsExactly("open", "dropped", "dropped", "open", "open");
  }

  private static String rules(List<InetAddress> exempt) {
    return NftDriver.replaceTable(
            List.of(
                new GuardedPort(InetAddress.ofLiteral("10.1.0.1"), 7900, 7901, exempt),
                new GuardedPort(InetAddress.ofLiteral("fd00:1::1"), 7900, 7900, List.of())),
            true)
        .getLast();
  }
}
