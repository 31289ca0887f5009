package ha.setup.preflight;

import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Tests each link with real packets, using the daemon's port and its maximum packet size. Both
 * servers open a test and run it at the same time. One of them then evaluates both results:
 *
 * <pre>{@code
 * try (LinkProbe trial = LinkProbe.open("alice", own, 7805, token)) {
 *   // Wait until both sides are listening.
 *   LinkProbe.Heard here = trial.run(peers, Duration.ofSeconds(3));
 *   // Exchange the results.
 *   List<PreflightIssue> issues = LinkVerdict.of(here, there);
 * }
 * }</pre>
 *
 * <p>Like the daemon, it sends from a separate port. With the same ports in both directions, a
 * stateful firewall would treat the packets as replies and let them through.
 */
public final class LinkProbe implements AutoCloseable {
  private static final Duration PACE = Duration.ofMillis(50);

  /** Extra rounds after the local result is complete, because the peer may still need a packet. */
  private static final int FAREWELLS = 4;

  private static final Pattern SILENT = Pattern.compile("\\b(FAILED|INCOMPLETE)\\b");

  private final String node;
  private final int port;
  private final FactSource source;
  private final List<LinkProbeSocket> links;

  private LinkProbe(String node, int port, FactSource source, List<LinkProbeSocket> links) {
    this.node = node;
    this.port = port;
    this.source = source;
    this.links = links;
  }

  /**
   * One server's test result, which is exchanged as JSON.
   *
   * @param node the server's name
   * @param openPort the command that opens the daemon's port in this server's firewall
   * @param links the results in link order
   */
  public record Heard(String node, int port, String openPort, List<OverLink> links) {
    public Heard {
      links = List.copyOf(links);
    }
  }

  /**
   * The result for one link.
   *
   * @param own the local address
   * @param peer the remote address
   * @param longest the size in bytes of the largest received packet with headers; 0 if none arrived
   * @param wanted the size in bytes of the largest packet that the peer sent
   * @param neighbour false if the peer is known to be unreachable on this network
   * @param trouble the local socket error, or empty
   */
  public record OverLink(
      String own, String peer, int longest, int wanted, boolean neighbour, String trouble) {}

  /**
   * Opens the sockets. If the daemon already uses the port, nothing is received, and {@link
   * LinkVerdict} reports that.
   *
   * @param node this server's name
   * @param own its addresses, in link order
   * @param token identifies the test's packets; must be the same on both servers
   */
  public static LinkProbe open(String node, List<String> own, int port, String token) {
    return open(FactSource.here(), node, own, port, token);
  }

  static LinkProbe open(FactSource source, String node, List<String> own, int port, String token) {
    List<LinkProbeSocket> links = new ArrayList<>();
    for (String address : own) {
      links.add(LinkProbeSocket.listen(address, port, token + "/" + links.size()));
    }
    return new LinkProbe(node, port, source, links);
  }

  /**
   * Exchanges packets until both sides have a complete result, or the time limit is reached.
   *
   * @param peers the other server's addresses, in link order
   */
  public Heard run(List<String> peers, Duration limit) {
    long end = System.nanoTime() + limit.toNanos();
    int farewells = FAREWELLS;
    try (Selector selector = Selector.open()) {
      for (int i = 0; i < links.size(); i++) {
        links.get(i).begin(selector, peers.get(i), port);
      }
      while (System.nanoTime() < end && farewells > 0) {
        links.forEach(LinkProbeSocket::send);
        long next = System.nanoTime() + PACE.toNanos();
        for (long left = PACE.toMillis(); left > 0; left = (next - System.nanoTime()) / 1_000_000) {
          selector.select(left);
          selector.selectedKeys().clear();
          links.forEach(LinkProbeSocket::receive);
        }
        farewells -= links.stream().allMatch(LinkProbeSocket::isKnown) ? 1 : 0;
      }
    } catch (IOException e) {
      links.forEach(link -> link.failed(e));
    }
    return new Heard(
        node,
        port,
        Firewall.open(source, port),
        links.stream().map(link -> link.heard(isNeighbour(link.peer()))).toList());
  }

  /** False only if the kernel's neighbor resolution for this address got no response. */
  private boolean isNeighbour(String address) {
    return source
        .says("ip", "neighbour", "show", "to", address)
        .filter(shown -> SILENT.matcher(shown).find())
        .isEmpty();
  }

  @Override
  public void close() {
    links.forEach(LinkProbeSocket::close);
  }
}
