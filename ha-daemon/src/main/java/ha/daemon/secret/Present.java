package ha.daemon.secret;

import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.NodeStatus;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.util.ArrayList;
import java.util.List;

/** Who has to take part when all nodes change a secret. */
final class Present {
  private Present() {}

  /**
   * The nodes that take part: all but those that are to be left out. A witness can be left out
   * while it votes, for that is how one is shut out that was stolen.
   *
   * @param secret what is changed, in a word
   */
  static List<NodeName> of(ClusterStatus status, List<NodeName> without, String secret)
      throws Refusal {
    if (!status.quorum().held()) {
      throw new Refusal(Kind.NO_QUORUM, "the cluster has no quorum", "hactl status");
    }
    List<NodeName> unknown = new ArrayList<>(without);
    List<NodeName> present = new ArrayList<>();
    for (NodeStatus node : status.nodes()) {
      boolean leftOut = unknown.remove(node.name());
      boolean away = node.standing() != Standing.MEMBER;
      if (leftOut && !away && !status.witnesses().contains(node.name())) {
        throw new Refusal(
            Kind.REFUSED,
            node.name() + " takes part, and needs the " + secret,
            "leave out --without " + node.name());
      } else if (!leftOut && away) {
        throw new Refusal(
            Kind.REFUSED,
            node.name() + " does not take part now, and would keep the former " + secret,
            "wait until hactl status shows it as a member, or say --without " + node.name());
      } else if (!leftOut) {
        present.add(node.name());
      }
    }
    if (!unknown.isEmpty()) {
      throw new Refusal(Kind.NOT_FOUND, "no node '" + unknown.getFirst() + "'", "hactl status");
    }
    return present;
  }
}
