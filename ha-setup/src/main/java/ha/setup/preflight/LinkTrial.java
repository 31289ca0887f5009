package ha.setup.preflight;

import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Real datagrams over each link, on the daemon's port and as long as its longest. Both machines
 * open one, then both run it at the same time, then one of them judges what both heard:
 *
 * <pre>{@code
 * try (LinkTrial trial = LinkTrial.open("alice", own, 7805, token)) {
 *   // tell the other side that this one listens, wait until it does
 *   LinkTrial.Heard here = trial.run(peers, Duration.ofSeconds(3));
 *   // swap what was heard
 *   List<Concern> concerns = LinkVerdict.of(here, there);
 * }
 * }</pre>
 *
 * <p>Sends as the daemon does, from a port of its own: a firewall lets answers through, and what
 * goes from port to port both ways looks like answers.
 */
public final class LinkTrial implements AutoCloseable {
  private static final Duration PACE = Duration.ofMillis(50);

  /** After all is known here: the other side may still wait for the last word. */
  private static final int FAREWELLS = 4;

  private static final Pattern SILENT = Pattern.compile("\\b(FAILED|INCOMPLETE)\\b");

  private final String node;
  private final int port;
  private final FactSource source;
  private final List<LinkTrialSocket> links;

  private LinkTrial(String node, int port, FactSource source, List<LinkTrialSocket> links) {
    this.node = node;
    this.port = port;
    this.source = source;
    this.links = links;
  }

  /**
   * What came to one machine. Goes as JSON.
   *
   * @param node the machine
   * @param openPort command that lets the daemon's port through this machine's firewall
   * @param links in their order
   */
  public record Heard(String node, int port, String openPort, List<OverLink> links) {
    public Heard {
      links = List.copyOf(links);
    }
  }

  /**
   * What came over one link.
   *
   * @param own address here
   * @param peer address there
   * @param longest bytes of the longest packet, headers included; 0 if none came
   * @param wanted bytes of the longest packet that the other sent
   * @param neighbour the other machine answers on this network at all, as far as is known
   * @param trouble why nobody could listen here; empty if nothing was in the way
   */
  public record OverLink(
      String own, String peer, int longest, int wanted, boolean neighbour, String trouble) {}

  /**
   * Listens. Where the daemon has the port already, nothing can be heard; {@link LinkVerdict} says
   * so.
   *
   * @param node this machine's name
   * @param own its addresses, in the order of the links
   * @param token the same on both machines, of no use to anybody else
   */
  public static LinkTrial open(String node, List<String> own, int port, String token) {
    return open(FactSource.here(), node, own, port, token);
  }

  static LinkTrial open(FactSource source, String node, List<String> own, int port, String token) {
    List<LinkTrialSocket> links = new ArrayList<>();
    for (String address : own) {
      links.add(LinkTrialSocket.listen(address, port, token + "/" + links.size()));
    }
    return new LinkTrial(node, port, source, links);
  }

  /**
   * Sends to the other machine and hears it, until both know all or the time is over.
   *
   * @param peers its addresses, in the order of the links
   */
  public Heard run(List<String> peers, Duration limit) {
    long end = System.nanoTime() + limit.toNanos();
    int farewells = FAREWELLS;
    try (Selector selector = Selector.open()) {
      for (int i = 0; i < links.size(); i++) {
        links.get(i).begin(selector, peers.get(i), port);
      }
      while (System.nanoTime() < end && farewells > 0) {
        links.forEach(LinkTrialSocket::send);
        long next = System.nanoTime() + PACE.toNanos();
        for (long left = PACE.toMillis(); left > 0; left = (next - System.nanoTime()) / 1_000_000) {
          selector.select(left);
          selector.selectedKeys().clear();
          links.forEach(LinkTrialSocket::receive);
        }
        farewells -= links.stream().allMatch(LinkTrialSocket::isKnown) ? 1 : 0;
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

  /** False only where the kernel has asked in vain who has that address. */
  private boolean isNeighbour(String address) {
    return source
        .says("ip", "neighbour", "show", "to", address)
        .filter(shown -> SILENT.matcher(shown).find())
        .isEmpty();
  }

  @Override
  public void close() {
    links.forEach(LinkTrialSocket::close);
  }
}
