package ha.api;

import ha.model.NodeName;
import ha.model.definition.AlertKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The alert delivery status of one node.
 *
 * @param at the node's clock (UTC)
 * @param sends whether this node currently sends the cluster's alerts
 */
public record NodeAlerts(NodeName node, Instant at, boolean sends, List<Recipient> recipients) {
  public NodeAlerts {
    recipients = List.copyOf(recipients);
  }

  /**
   * One recipient.
   *
   * @param channel describes the delivery method; contains no secret
   * @param pending the number of alerts that this node has queued
   * @param open the number of reported problems that are not resolved
   * @param dropped the number of alerts whose delivery was abandoned
   * @param delivered when the destination last accepted a message from this daemon (UTC)
   * @param failure the error of this node's last attempt, if it failed
   * @param result which mail server or local mailer accepted this node's last message, with the
   *     server's answer; absent after a failure, for other recipients
   */
  public record Recipient(
      String name,
      String channel,
      List<AlertKind> kinds,
      int pending,
      int open,
      long dropped,
      Optional<Instant> delivered,
      Optional<String> failure,
      Optional<String> result) {
    public Recipient {
      kinds = List.copyOf(kinds);
    }
  }
}
