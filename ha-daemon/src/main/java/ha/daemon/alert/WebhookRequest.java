package ha.daemon.alert;

import ha.api.Alert;
import ha.api.AlertMessage;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AlertDefinition;
import ha.model.definition.WebhookFormat;
import ha.model.definition.WebhookTemplate;
import ha.model.json.Json;
import ha.model.key.Spelling;
import ha.model.message.Code;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** The HTTP request for a message, in a built-in format or from a template. */
record WebhookRequest(String url, Map<String, String> headers, String body) {
  /** Slack recommends this maximum, and splits or truncates longer texts. */
  private static final TextLimit SLACK = TextLimit.characters(4000, WebhookRequest::entities);

  private static final TextLimit DISCORD =
      TextLimit.characters(2000, text -> text.replaceAll("[\\\\*~`|]", "\\\\$0"));

  /** Teams allows 28 KB, including the markup around each line. */
  private static final TextLimit TEAMS = TextLimit.bytes(6000);

  /** From 4096 bytes on, ntfy turns the text into an attachment, or rejects it. */
  private static final TextLimit NTFY = TextLimit.bytes(4095);

  private static final TextLimit PAGERDUTY_SUMMARY = TextLimit.characters(1024, text -> text);

  /** The levels of PagerDuty, most serious first, with the priority and the tag for ntfy. */
  private enum Urgency {
    CRITICAL("5", "rotating_light"),
    ERROR("4", "warning"),
    WARNING("4", "warning"),
    INFO("3", "information_source");

    private final String priority;
    private final String tag;

    Urgency(String priority, String tag) {
      this.priority = priority;
      this.tag = tag;
    }
  }

  /** False if the alerts have to be split over several requests. */
  static boolean fits(AlertDefinition.ByWebhook webhook, AlertMessage message) {
    if (webhook.template().isPresent()) {
      return message.alerts().size() == 1 || !webhook.template().get().isPerAlert();
    }
    return switch (webhook.format().orElse(WebhookFormat.JSON)) {
      case JSON -> true;
      case SLACK -> SLACK.fits(message.text());
      case TEAMS -> TEAMS.fits(message.text());
      case DISCORD -> DISCORD.fits(message.text());
      case NTFY -> NTFY.fits(message.text());
      case PAGERDUTY -> message.alerts().size() == 1;
    };
  }

  /**
   * @param token empty if there is none
   */
  static WebhookRequest of(
      AlertDefinition.ByWebhook webhook, String url, String token, AlertMessage message) {
    WebhookRequest base =
        webhook
            .template()
            .map(template ->
                json(
                    url,
                    template.fill(
                        name -> escape(webhook.contentType(), value(name, token, message)))))
            .orElseGet(
                () -> builtIn(webhook.format().orElse(WebhookFormat.JSON), url, token, message));
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(base.headers);
    if (!token.isEmpty() && !webhook.placesToken()) {
      headers.put("Authorization", "Bearer " + token);
    }
    webhook
        .headers()
        .forEach((name, value) -> headers.put(name, new WebhookTemplate(value).fill(_ -> token)));
    return new WebhookRequest(base.url, headers, base.body);
  }

  private static WebhookRequest builtIn(
      WebhookFormat format, String url, String token, AlertMessage message) {
    return switch (format) {
      case JSON -> json(url, Json.text(message));
      case SLACK -> json(url, Json.text(Map.of("text", SLACK.apply(message.text()))));
      case TEAMS -> json(url, Json.text(teams(message)));
      case DISCORD -> discord(url, message);
      case PAGERDUTY -> json(url, Json.text(pagerDuty(token, message)));
      case NTFY -> ntfy(url, message);
    };
  }

  private static WebhookRequest json(String url, String body) {
    return new WebhookRequest(url, Map.of("Content-Type", "application/json"), body);
  }

  /** An Adaptive Card. Unlike a TextBlock, a TextRun is not interpreted as Markdown. */
  private static Map<String, Object> teams(AlertMessage message) {
    List<Object> blocks = new ArrayList<>();
    boolean heading = true;
    for (String line : TEAMS.apply(message.text()).lines().toList()) {
      if (!line.isBlank()) {
        Map<String, String> run =
            Map.of(
                "type", "TextRun", "text", line.strip(), "weight", heading ? "bolder" : "default");
        blocks.add(
            Map.of(
                "type",
                "RichTextBlock",
                "spacing",
                heading ? "medium" : "none",
                "inlines",
                List.of(run)));
      }
      heading = line.isBlank();
    }
    Map<String, Object> card =
        Map.of(
            "$schema", "http://adaptivecards.io/schemas/adaptive-card.json",
            "type", "AdaptiveCard",
            "version", "1.2",
            "body", blocks);
    return Map.of(
        "type",
        "message",
        "attachments",
        List.of(Map.of("contentType", "application/vnd.microsoft.card.adaptive", "content", card)));
  }

  /** Without {@code wait=true}, Discord reports success even if it did not save the message. */
  private static WebhookRequest discord(String url, AlertMessage message) {
    String waiting =
        url.matches(".*[?&]wait=.*") ? url : url + (url.contains("?") ? "&" : "?") + "wait=true";
    return json(
        waiting,
        Json.text(
            Map.of(
                "content", DISCORD.apply(message.text()),
                "allowed_mentions", Map.of("parse", List.of()))));
  }

  private static Map<String, Object> pagerDuty(String token, AlertMessage message) {
    Alert alert = message.alerts().getFirst();
    Map<String, Object> event = new TreeMap<>();
    event.put("routing_key", token.strip());
    event.put("dedup_key", key(message));
    event.put("event_action", isResolved(message) ? "resolve" : "trigger");
    if (!isResolved(message)) {
      Map<String, Object> payload = new TreeMap<>();
      payload.put(
          "summary",
          PAGERDUTY_SUMMARY.apply(
              message.cluster() + ": " + AlertText.summary(alert, message.down())));
      payload.put("source", alert.node().map(NodeName::value).orElse(message.cluster()));
      payload.put("severity", Spelling.of(urgency(message)));
      payload.put("timestamp", time(alert));
      payload.put("group", message.cluster());
      payload.put("class", Spelling.of(alert.kind()));
      alert.resource().ifPresent(resource -> payload.put("component", resource.base()));
      payload.put(
          "custom_details",
          Map.of(
              "text",
              message.text(),
              "code",
              alert.code().map(Code::value).orElse(""),
              "needs_action",
              alert.requiresAction()));
      event.put("payload", payload);
    }
    return event;
  }

  /** The title is an encoded word (RFC 2047) unless it is plain ASCII. */
  private static WebhookRequest ntfy(String url, AlertMessage message) {
    String title = message.subject();
    if (!title.matches("[ -~]*") || title.contains("=?")) {
      byte[] bytes = title.getBytes(StandardCharsets.UTF_8);
      title = "=?UTF-8?B?" + Base64.getEncoder().encodeToString(bytes) + "?=";
    }
    Urgency urgency = urgency(message);
    return new WebhookRequest(
        url,
        Map.of(
            "Content-Type",
            "text/plain; charset=utf-8",
            "X-Title",
            title,
            "X-Priority",
            urgency.priority,
            "X-Tags",
            urgency.tag),
        NTFY.apply(message.text()));
  }

  private static String value(
      WebhookTemplate.Placeholder name, String token, AlertMessage message) {
    Alert alert = message.alerts().getFirst();
    return switch (name) {
      case TEXT -> message.text();
      case SUBJECT -> message.subject();
      case CLUSTER -> message.cluster();
      case SENDER -> message.sender().value();
      case SEVERITY -> Spelling.of(urgency(message));
      case TOKEN -> token;
      case KIND -> Spelling.of(alert.kind());
      case STATE -> isResolved(message) ? "resolved" : "firing";
      case KEY -> key(message);
      case NODE -> alert.node().map(NodeName::value).orElse("");
      case RESOURCE -> alert.resource().map(ResourceId::base).orElse("");
      case TIME -> time(alert);
      case DOWN -> AlertText.names(message.down());
      case NEEDS_ACTION -> Boolean.toString(message.requiresAction());
      case CODE -> alert.code().map(Code::value).orElse("");
      case FIELDS -> Json.text(alert.fields());
      case FIXES -> alert.remedy();
    };
  }

  private static String escape(String contentType, String value) {
    if (contentType.contains("json")) {
      String quoted = Json.text(value);
      return quoted.substring(1, quoted.length() - 1);
    } else if (contentType.contains("x-www-form-urlencoded")) {
      return URLEncoder.encode(value, StandardCharsets.UTF_8);
    } else if (contentType.contains("xml") || contentType.contains("html")) {
      return entities(value).replace("\"", "&quot;").replace("'", "&#39;");
    }
    return value;
  }

  private static String entities(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  /** A test must be visible, and services ignore the end of a problem that they do not know. */
  private static boolean isResolved(AlertMessage message) {
    return message.alerts().getFirst().over() && !message.test();
  }

  /** The same for the start and the end of a problem, on every node. */
  private static String key(AlertMessage message) {
    String about = message.cluster() + "\n" + message.alerts().getFirst().about();
    return UUID.nameUUIDFromBytes(about.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static String time(Alert alert) {
    return alert.at().truncatedTo(ChronoUnit.MILLIS).toString();
  }

  private static Urgency urgency(AlertMessage message) {
    return message.alerts().stream()
        .map(alert ->
            alert.over()
                ? Urgency.INFO
                : switch (alert.kind()) {
                  case ERROR -> Urgency.CRITICAL;
                  case FENCING -> Urgency.ERROR;
                  case WARNING, NODE, FAILURE -> Urgency.WARNING;
                  case RESOURCE, ATTRIBUTE -> Urgency.INFO;
                })
        .min(Comparator.naturalOrder())
        .orElse(Urgency.INFO);
  }

  /** The URL, the headers and the body may all contain secrets. */
  @Override
  public String toString() {
    return "WebhookRequest";
  }
}
