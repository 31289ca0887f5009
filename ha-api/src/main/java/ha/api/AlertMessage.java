package ha.api;

import ha.model.NodeName;
import java.util.List;

/**
 * The body of a webhook request, and the source of an email.
 *
 * @param text the complete human-readable message, in several lines
 * @param subject the services that are down and the most serious alert, in one line
 * @param sender the node that created the message
 * @param test whether it comes from {@code hactl alerts test}
 * @param alerts oldest first
 * @param down the services that are down when the message is sent
 */
public record AlertMessage(
    String text,
    String subject,
    String cluster,
    NodeName sender,
    boolean test,
    List<Alert> alerts,
    List<ClusterStatus.DownService> down) {
  public AlertMessage {
    alerts = List.copyOf(alerts);
    down = List.copyOf(down);
  }

  /** Whether an administrator must act on one of the alerts or services. */
  public boolean requiresAction() {
    return alerts.stream().anyMatch(Alert::requiresAction)
        || down.stream().anyMatch(ClusterStatus.DownService::needsAction);
  }
}
