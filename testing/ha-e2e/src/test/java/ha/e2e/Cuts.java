package ha.e2e;

import ha.e2e.history.Happening;
import ha.e2e.history.Happening.Kind;
import ha.testing.Needs;
import java.nio.file.Path;
import java.util.List;

/**
 * Cuts links by silently dropping packets to this cluster's port between loopback addresses. The
 * rules are in their own table and affect nothing else. Closing removes the table.
 */
final class Cuts implements AutoCloseable {
  private static final Path NFT = Path.of("/usr/sbin/nft");

  private final Site site;
  private final String table;
  private final Thread atExit = Thread.ofPlatform().unstarted(this::remove);

  private Cuts(Site site) {
    this.site = site;
    this.table = "ha_e2e_" + site.linkPort();
  }

  /** Skips the test if links cannot be cut. Call this before starting a cluster. */
  static void need() {
    Needs.root();
    Needs.program(NFT, "nftables");
  }

  static Cuts none(Site site) {
    need();
    Cuts cuts = new Cuts(site);
    Tool.Result made =
        Tool.feed(
            "add table inet %1$s\nadd chain inet %1$s in { type filter hook input priority 0; }\n"
                .formatted(cuts.table),
            NFT.toString(),
            "-f",
            "-");
    if (made.exitCode() != 0) {
      Needs.missing("links cannot be cut here: " + made.said());
    }
    Runtime.getRuntime().addShutdownHook(cuts.atExit);
    return cuts;
  }

  /** Drops the packets from {@code from} to {@code to} on these links (1 and 2). */
  void oneWay(String from, String to, List<Integer> links) {
    Tool.mustRun(rules(from, to, links), NFT.toString(), "-f", "-");
    tell(from + " is not heard by " + to + " over links " + links);
  }

  private String rules(String from, String to, List<Integer> links) {
    StringBuilder rules = new StringBuilder();
    for (int link : links) {
      rules.append(
          "add rule inet %s in ip saddr %s ip daddr %s udp dport %d drop\n"
              .formatted(table, site.address(link, from), site.address(link, to), site.linkPort()));
    }
    return rules.toString();
  }

  /** Cuts all links at the same time. */
  void everywhere() {
    StringBuilder rules = new StringBuilder();
    for (String from : site.nodes()) {
      for (String to : site.nodes()) {
        rules.append(from.equals(to) ? "" : rules(from, to, List.of(1, 2)));
      }
    }
    Tool.mustRun(rules.toString(), NFT.toString(), "-f", "-");
    tell("nobody is heard by anybody");
  }

  /** Cuts all links between two nodes. */
  void between(String one, String other) {
    oneWay(one, other, List.of(1, 2));
    oneWay(other, one, List.of(1, 2));
  }

  /** Cuts all links of one node. */
  void around(String node) {
    site.nodes().stream().filter(n -> !n.equals(node)).forEach(n -> between(node, n));
  }

  void heal() {
    Tool.mustRun("flush chain inet " + table + " in\n", NFT.toString(), "-f", "-");
    tell("links are whole");
  }

  private void tell(String what) {
    site.storage().history().add(Happening.of(System.nanoTime(), Kind.NOTE, "-", what));
  }

  private void remove() {
    Tool.feed("delete table inet " + table + "\n", NFT.toString(), "-f", "-");
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(atExit);
    remove();
  }
}
