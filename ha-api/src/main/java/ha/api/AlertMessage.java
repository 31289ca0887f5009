package ha.api;

import ha.model.NodeName;
import java.util.List;

/**
 * What a webhook is posted, and what a mail is made of.
 *
 * @param text all of it for people, in lines; chat systems show a field of this name
 * @param subject the most serious of it in one line
 * @param sender the node that put it together
 * @param test somebody asked for it, and nothing has happened
 * @param alerts oldest first
 */
public record AlertMessage(
    String text,
    String subject,
    String cluster,
    NodeName sender,
    boolean test,
    List<Alert> alerts) {
  public AlertMessage {
    alerts = List.copyOf(alerts);
  }
}
