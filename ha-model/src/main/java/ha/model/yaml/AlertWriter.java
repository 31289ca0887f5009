package ha.model.yaml;

import ha.model.definition.AlertDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Writes {@code alerts:}. */
final class AlertWriter {
  private AlertWriter() {}

  static Map<String, Object> all(SortedMap<String, AlertDefinition> alerts) {
    Map<String, Object> all = new LinkedHashMap<>();
    alerts.forEach((name, alert) -> all.put(name, one(alert)));
    return all;
  }

  private static Map<String, Object> one(AlertDefinition alert) {
    Map<String, Object> map = channel(alert.channel());
    map.putAll(
        new Written("alert")
            .put(
                "kinds",
                alert.kinds().equals(alert.channel().usualKinds()) ? List.of() : alert.kinds())
            .put("attributes", alert.attributes())
            .put("after", alert.after())
            .put("timeout", alert.timeout())
            .put("give-up", alert.giveUp())
            .map());
    return map;
  }

  private static Map<String, Object> channel(AlertDefinition.Channel channel) {
    return switch (channel) {
      case AlertDefinition.ByAgent agent ->
          runAs(
              agent.user(),
              new Written("alert agent")
                  .put("agent", agent.program())
                  .put("recipient", agent.recipient())
                  .put("with", Optional.of(agent.parameters()).filter(some -> !some.isEmpty()))
                  .put("timestamp-format", agent.timestampFormat()));
      case AlertDefinition.ByMail mail ->
          runAs(
              mail.user(),
              new Written("mail")
                  .put("mail", mail.to())
                  .put("from", mail.from())
                  .put("sendmail", mail.sendmail()));
      case AlertDefinition.ByWebhook webhook ->
          new Written("webhook")
              .put("webhook", webhook.url())
              .put("webhook-file", webhook.urlFile())
              .put("token-file", webhook.tokenFile())
              .put("ca-file", webhook.caFile())
              .map();
    };
  }

  private static Map<String, Object> runAs(String user, Written program) {
    program.map().putAll(new Written("alert program").put("user", user).map());
    return program.map();
  }
}
