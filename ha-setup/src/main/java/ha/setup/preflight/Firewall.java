package ha.setup.preflight;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects the host's firewall, and suggests how to open a port. */
final class Firewall {
  private static final Pattern TABLE = Pattern.compile("(?m)^table (\\w+) (\\S+) \\{");
  private static final Pattern INPUT =
      Pattern.compile("chain (\\S+) \\{\\s*type filter hook input [^}]*");

  private Firewall() {}

  /** The command that opens a UDP port, if a known firewall is active. */
  static String open(FactSource source, int port) {
    String what = port + "/udp";
    if (source.says("firewall-cmd", "--state").isPresent()) {
      return "firewall-cmd --permanent --add-port=" + what + " && firewall-cmd --reload";
    }
    if (source
        .text("/etc/ufw/ufw.conf")
        .filter(text -> text.lines().anyMatch(l -> l.strip().equalsIgnoreCase("ENABLED=yes")))
        .isPresent()) {
      return "ufw allow " + what;
    }
    return source
        .says("nft", "list", "ruleset")
        .flatMap(Firewall::input)
        .map(chain ->
            "nft insert rule "
                + chain
                + " udp dport "
                + port
                + " accept # also add this rule to /etc/nftables.conf")
        .orElse("let UDP port " + port + " through the firewall");
  }

  /** The first nftables chain on the input hook. */
  private static Optional<String> input(String rules) {
    Matcher chain = INPUT.matcher(rules);
    Optional<String> found = Optional.empty();
    while (found.isEmpty() && chain.find()) {
      Matcher table = TABLE.matcher(rules.substring(0, chain.start()));
      while (table.find()) {
        found = Optional.of(table.group(1) + " " + table.group(2) + " " + chain.group(1));
      }
    }
    return found;
  }
}
