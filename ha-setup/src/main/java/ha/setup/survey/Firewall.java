package ha.setup.survey;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What filters the packets that come to this machine, and how a port is opened in it. */
public final class Firewall {
  private static final Pattern TABLE = Pattern.compile("(?m)^table (\\w+) (\\S+) \\{");
  private static final Pattern INPUT =
      Pattern.compile("chain (\\S+) \\{\\s*type filter hook input [^}]*");
  private static final Pattern REFUSES = Pattern.compile("\\b(drop|reject|jump|goto)\\b");

  private Firewall() {}

  /** What a port is of. */
  public enum Protocol {
    TCP,
    UDP;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The command that lets a port through; empty if nothing seems to filter here. */
  public static Optional<String> opening(int port, Protocol protocol) {
    return opening(FactSource.here(), port, protocol);
  }

  static Optional<String> opening(FactSource source, int port, Protocol protocol) {
    return opening(source, port, protocol, true);
  }

  /** The same where something is known to filter. */
  static String open(FactSource source, int port) {
    return opening(source, port, Protocol.UDP, false)
        .orElse("let UDP port " + port + " through, whatever filters it there");
  }

  private static Optional<String> opening(
      FactSource source, int port, Protocol protocol, boolean onlyWhatRefuses) {
    String what = port + "/" + protocol;
    if (source.says("firewall-cmd", "--state").isPresent()) {
      return Optional.of(
          "firewall-cmd --permanent --add-port=" + what + " && firewall-cmd --reload");
    }
    if (source
        .text(source.at("/etc/ufw/ufw.conf"))
        .filter(text -> text.lines().anyMatch(l -> l.strip().equalsIgnoreCase("ENABLED=yes")))
        .isPresent()) {
      return Optional.of("ufw allow " + what);
    }
    return source
        .says("nft", "list", "ruleset")
        .flatMap(rules -> input(rules, onlyWhatRefuses))
        .map(chain ->
            "nft insert rule "
                + chain
                + " "
                + protocol
                + " dport "
                + port
                + " accept # and the same in /etc/nftables.conf");
  }

  /** The first chain that all packets to this machine go through. */
  private static Optional<String> input(String rules, boolean onlyWhatRefuses) {
    Matcher chain = INPUT.matcher(rules);
    Optional<String> found = Optional.empty();
    while (found.isEmpty() && chain.find()) {
      if (!onlyWhatRefuses || REFUSES.matcher(chain.group()).find()) {
        Matcher table = TABLE.matcher(rules.substring(0, chain.start()));
        while (table.find()) {
          found = Optional.of(table.group(1) + " " + table.group(2) + " " + chain.group(1));
        }
      }
    }
    return found;
  }
}
