package ha.model.yaml.write;

import ha.model.definition.AlertDefinition;
import ha.model.definition.MailServer;
import ha.model.definition.WebhookTemplate;
import java.util.Map;

/** Writes {@code alerts:}. */
final class AlertWriter {
  private AlertWriter() {}

  static Map<String, Object> alert(AlertDefinition alert) {
    return channel(alert.channel())
        .put("kinds", alert.kinds(), alert.channel().usualKinds())
        .put("attributes", alert.attributes())
        .put("after", alert.after())
        .put("timeout", alert.timeout())
        .put("retry-for", alert.giveUp())
        .map();
  }

  private static MappingWriter channel(AlertDefinition.Channel channel) {
    MappingWriter written =
        new MappingWriter(
            "alert", "alert agent", "alert program", "mail", "smtp", "sendmail", "webhook");
    return switch (channel) {
      case AlertDefinition.ByAgent agent ->
          written
              .put("agent", agent.program())
              .put("recipient", agent.recipient())
              .put("with", agent.parameters(), Map.of())
              .put("timestamp-format", agent.timestampFormat())
              .put("user", agent.user());
      case AlertDefinition.ByMail mail ->
          written
              .put("mail", mail.to())
              .put("from", mail.from())
              .put("sendmail", mail.sendmail())
              .put("user", mail.user());
      case AlertDefinition.BySmtp mail ->
          written
              .put("mail", mail.to())
              .put("from", mail.from())
              .put("smtp", mail.server().address())
              .put("tls", mail.server().tls(), MailServer.defaultTls(mail.server().port()))
              .put("smtp-user", mail.user())
              .put("password-file", mail.passwordFile())
              .put("ca-file", mail.caFile());
      case AlertDefinition.ByWebhook webhook ->
          written
              .put("webhook", webhook.url())
              .put("webhook-file", webhook.urlFile())
              .put("token-file", webhook.tokenFile())
              .put("ca-file", webhook.caFile())
              .put("format", webhook.format())
              .put("template", webhook.template().map(WebhookTemplate::text))
              .put("headers", webhook.headers(), Map.of());
    };
  }
}
