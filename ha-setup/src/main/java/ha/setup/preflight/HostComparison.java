package ha.setup.preflight;

import ha.api.NodeCheckup.LinkInterface;
import ha.setup.preflight.HostFacts.OwnAddress;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares two servers. */
public final class HostComparison {
  /** The tolerated clock difference. Only the history and time-based rules depend on clocks. */
  private static final Duration NEAR = Duration.ofSeconds(2);

  private HostComparison() {}

  /**
   * A network that both servers are in.
   *
   * @param here this server's address
   * @param there the other server's address
   */
  public record CommonNetwork(String here, String there) {}

  /**
   * The networks that both servers are in. The recommended links come first, one for each interface
   * and the best first. Other networks that the user might choose follow.
   */
  public static List<CommonNetwork> links(HostFacts here, HostFacts there) {
    List<Pair> pairs = new ArrayList<>(pairs(here, there));
    here.addresses().stream()
        .filter(own -> pairs.stream().noneMatch(pair -> pair.here.equals(own)))
        .filter(own -> !own.address().startsWith("fe80:"))
        .flatMap(own ->
            there.addresses().stream()
                .filter(other -> sameNetwork(own, other))
                .limit(1)
                .map(other -> new Pair(own, other)))
        .toList()
        .forEach(pairs::add);
    return pairs.stream()
        .map(pair -> new CommonNetwork(pair.here.address(), pair.there.address()))
        .toList();
  }

  private record Pair(OwnAddress here, OwnAddress there) {}

  private static List<Pair> pairs(HostFacts here, HostFacts there) {
    List<Pair> pairs = new ArrayList<>();
    for (OwnAddress own : here.addresses()) {
      there.addresses().stream()
          .filter(other -> own.unfit().isEmpty() && other.unfit().isEmpty())
          .filter(other -> pairs.stream().noneMatch(p -> p.there.equals(other)))
          .filter(other -> sameNetwork(own, other))
          .findFirst()
          .ifPresent(other -> pairs.add(new Pair(own, other)));
    }
    return pairs;
  }

  private static long fit(HostFacts machine) {
    return machine.addresses().stream().filter(a -> a.unfit().isEmpty()).count();
  }

  /** The same address on both servers means two separate networks, such as those of their BMCs. */
  private static boolean sameNetwork(OwnAddress one, OwnAddress other) {
    return !one.address().equals(other.address())
        && one.prefix() == other.prefix()
        && one.neighbours(InetAddress.ofLiteral(other.address()));
  }

  /** Checks that the names, versions and networks of two servers are compatible. */
  public static List<PreflightIssue> compare(HostFacts here, HostFacts there) {
    List<PreflightIssue> concerns = new ArrayList<>();
    if (here.name().equalsIgnoreCase(there.name())) {
      return List.of(
          PreflightIssue.refuses(
              SetupCode.HOST_NAME_NOT_UNIQUE,
              "both servers have the host name " + here.name(),
              "on one of the servers, run: hostnamectl set-hostname NAME"));
    }
    versions(here, there).ifPresent(concerns::add);
    if (strangers(here, there) && strangers(there, here)) {
      concerns.add(
          PreflightIssue.refuses(
              SetupCode.ALREADY_A_NODE,
              here.name() + " and " + there.name() + " are both already members of a cluster",
              "on the server that should join the other server, run: systemctl stop had && rm -r"
                  + " /var/lib/had"));
    }
    List<Pair> pairs = pairs(here, there);
    if (pairs.isEmpty()) {
      concerns.add(
          PreflightIssue.refuses(
              SetupCode.NO_COMMON_NETWORK,
              here.name() + " and " + there.name() + " have no network in common",
              "give both servers an address in the same network, or enter the link addresses"
                  + " manually"));
    } else if (pairs.size() == 1 && fit(here) > 1 && fit(there) > 1) {
      concerns.add(
          PreflightIssue.warns(
              SetupCode.SINGLE_NETWORK,
              "the servers share only one network, so one failed cable or switch disconnects them",
              "connect them with a second cable and give that link its own addresses"));
    }
    for (int i = 0; i < pairs.size(); i++) {
      Pair pair = pairs.get(i);
      mtu(here.name(), pair.here.asLink(i), there.name(), pair.there.asLink(i))
          .ifPresent(concerns::add);
    }
    return List.copyOf(concerns);
  }

  /** True if {@code one} has a cluster state in which {@code other} is not a node. */
  private static boolean strangers(HostFacts one, HostFacts other) {
    return one.former().ledger() && !one.former().nodes().contains(other.name());
  }

  private static Optional<PreflightIssue> versions(HostFacts here, HostFacts there) {
    if (here.version().equals(there.version())) {
      return Optional.empty();
    }
    String cause =
        here.name()
            + " has version "
            + here.version()
            + " and "
            + there.name()
            + " has "
            + there.version();
    boolean apart =
        here.needsFormat() > there.knowsFormat() || there.needsFormat() > here.knowsFormat();
    return Optional.of(
        apart
            ? PreflightIssue.refuses(
                SetupCode.SETUP_VERSION_MISMATCH,
                cause + "; these versions are incompatible",
                "install the newer version")
            : PreflightIssue.warns(
                SetupCode.SETUP_VERSION_MISMATCH,
                cause,
                "install the newer version on both servers"));
  }

  /** Compares both ends of a link. A program that sends large packets, such as DRBD, would hang. */
  public static Optional<PreflightIssue> mtu(
      String here, LinkInterface own, String there, LinkInterface other) {
    if (own.mtu() == other.mtu()) {
      return Optional.empty();
    }
    int common = Math.min(own.mtu(), other.mtu());
    boolean first = own.mtu() > common;
    LinkInterface longer = first ? own : other;
    return Optional.of(
        PreflightIssue.warns(
            SetupCode.MTU_MISMATCH,
            "packets between "
                + own.address()
                + " and "
                + other.address()
                + " are limited to "
                + own.mtu()
                + " bytes on "
                + here
                + " and "
                + other.mtu()
                + " on "
                + there
                + ", so large packets are lost",
            "ip link set "
                + longer.name()
                + " mtu "
                + common
                + " on "
                + (first ? here : there)
                + ", and make this MTU permanent in that server's network settings"));
  }

  /**
   * Checks the clock difference.
   *
   * @param asked the local time of the request
   * @param theirs the time that the other server reported
   * @param answered the local time of the response
   */
  public static List<PreflightIssue> clocks(
      String there, Instant asked, Instant theirs, Instant answered) {
    Duration doubt = Duration.between(asked, answered).dividedBy(2);
    Duration ahead = Duration.between(asked.plus(doubt), theirs);
    return ahead.abs().minus(doubt).compareTo(NEAR) <= 0
        ? List.of()
        : List.of(
            PreflightIssue.warns(
                SetupCode.CLOCKS_DIFFER,
                "the clock of "
                    + there
                    + " is "
                    + ahead.abs().toSeconds()
                    + " s "
                    + (ahead.isNegative() ? "behind" : "ahead")
                    + ", so the times in the history will be misleading",
                "on both servers, run: timedatectl set-ntp true"));
  }
}
