package ha.api;

import ha.model.NodeName;
import ha.model.definition.AlertKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How alerts stand on one node.
 *
 * @param at its clock (UTC)
 * @param sends it sends for the cluster at present
 */
public record NodeAlerts(NodeName node, Instant at, boolean sends, List<Recipient> recipients) {
  public NodeAlerts {
    recipients = List.copyOf(recipients);
  }

  /**
   * One recipient.
   *
   * @param channel how it is reached, for people; no secret
   * @param pending alerts that this node is to deliver
   * @param open problems that it was told and that are not over
   * @param dropped alerts that were given up
   * @param delivered when this node last reached it, since its daemon began (UTC)
   * @param failure why the last attempt from this node failed; absent if it did not
   */
  public record Recipient(
      String name,
      String channel,
      List<AlertKind> kinds,
      int pending,
      int open,
      long dropped,
      Optional<Instant> delivered,
      Optional<String> failure) {
    public Recipient {
      kinds = List.copyOf(kinds);
    }
  }
}
