package ha.membership.agreement;

import ha.membership.ledger.MembershipRecord;
import ha.model.NodeName;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** Tracks the cluster's format (protocol version) and detects incompatible daemons. */
final class FormatNegotiation {
  private final AgreementState state;
  private final TreeMap<NodeName, String> said = new TreeMap<>();

  FormatNegotiation(AgreementState state) {
    this.state = state;
  }

  /** This daemon's version, combined with the cluster's format. */
  Build own() {
    return state.config.build().in(state.log.tailMembership().format());
  }

  Build of(NodeName node) {
    PeerMessage.Beat beat = state.detector.of(node).beat;
    return node.equals(state.self) ? own() : beat == null ? Build.SILENT : of(beat);
  }

  static Build of(PeerMessage.Beat beat) {
    return beat.build().orElse(Build.SILENT);
  }

  /** Why the daemon on {@code node}, which may be this node, is incompatible; otherwise empty. */
  Optional<String> incompatibility(NodeName node) {
    Build mine = own();
    Build theirs = of(node);
    if (theirs.outdates(theirs)) {
      return Optional.of(
          tooOld(node, theirs) + ", but its stored state has format " + theirs.needs());
    }
    if (mine.outdates(theirs)) {
      return Optional.of(tooOld(node, theirs) + worksIn(state.self, mine));
    }
    return theirs.outdates(mine)
        ? Optional.of(tooOld(state.self, mine) + worksIn(node, theirs))
        : Optional.empty();
  }

  private static String tooOld(NodeName node, Build old) {
    return old
        + " on "
        + node
        + " is too old: it supports cluster state formats only up to "
        + old.knows();
  }

  private static String worksIn(NodeName node, Build newer) {
    return ", but " + newer + " on " + node + " uses format " + newer.needs();
  }

  /** The first incompatibility with any reachable node. */
  Optional<String> incompatibility() {
    return state.detector.hears().stream()
        .filter(state::configured)
        .flatMap(node -> incompatibility(node).stream())
        .findFirst();
  }

  /** Whether the node is compatible. Logs each incompatibility once. */
  boolean isCompatible(NodeName node) {
    Optional<String> incompatibility = incompatibility(node);
    String before = said.getOrDefault(node, "");
    String now = incompatibility.orElse("");
    if (!now.equals(before)) {
      said.put(node, now);
      incompatibility.ifPresent(
          why -> state.logMessage("Cannot form a cluster with " + node + ": " + why + "."));
    }
    return incompatibility.isEmpty();
  }

  /**
   * The format to which a term with these members upgrades the cluster; empty if it is unchanged.
   * An automatic upgrade requires all configured nodes, because an offline node may return with its
   * old version.
   */
  OptionalInt raisedBy(Set<NodeName> members, MembershipRecord membership) {
    boolean all = members.containsAll(state.electorate().nodes().keySet());
    int format =
        all
            ? members.stream().mapToInt(node -> of(node).knows()).min().orElse(0)
            : members.stream().mapToInt(node -> of(node).needs()).max().orElse(0);
    return format > membership.format() ? OptionalInt.of(format) : OptionalInt.empty();
  }
}
