package ha.daemon.alert;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import ha.model.definition.WebhookFormat;
import ha.model.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;

/** A server on loopback that enforces the documented rules and limits of one service. */
final class StandInService implements AutoCloseable {
  static final String ROUTING_KEY = "k".repeat(32);

  /** The text that a person would see for each accepted request. */
  final List<String> shown = new CopyOnWriteArrayList<>();

  final List<String> violations = new CopyOnWriteArrayList<>();
  final List<Request> requests = new CopyOnWriteArrayList<>();

  /** Replaces the service's own behavior if its status is not 0. */
  volatile Response forced = new Response(0, "", "");

  private final WebhookFormat format;
  private final HttpServer server;

  record Request(String query, Headers headers, String body) {
    JsonNode json() {
      return Json.read(body, JsonNode.class);
    }

    String header(String name) {
      return String.join(",", headers.getOrDefault(name, List.of()));
    }

    int bytes() {
      return body.getBytes(StandardCharsets.UTF_8).length;
    }
  }

  record Response(int status, String retryAfter, String body) {}

  StandInService(WebhookFormat format) throws IOException {
    this.format = format;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/hook", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/hook";
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Request request =
          new Request(
              String.valueOf(exchange.getRequestURI().getQuery()),
              exchange.getRequestHeaders(),
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
      requests.add(request);
      Response response = forced.status() == 0 ? check(request) : forced;
      byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Retry-After", response.retryAfter());
      exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Response check(Request request) {
    try {
      shown.add(
          switch (format) {
            case JSON -> request.body();
            case SLACK -> slack(request);
            case TEAMS -> teams(request);
            case DISCORD -> discord(request);
            case PAGERDUTY -> pagerDuty(request);
            case NTFY -> ntfy(request);
          });
    } catch (RuntimeException e) {
      violations.add(e.toString());
      // A Teams workflow accepts the request first, and fails later.
      return new Response(format == WebhookFormat.TEAMS ? 202 : 400, "", "");
    }
    return new Response(202, "", "");
  }

  /** Google Chat rejects unknown fields. Slack interprets the three control characters. */
  private static String slack(Request request) {
    JsonNode json = json(request);
    require(Set.copyOf(json.propertyNames()).equals(Set.of("text")), "only text");
    String text = text(json, "text", 4000);
    require(!text.replaceAll("&(amp|lt|gt);", "").matches("(?s).*[&<>].*"), "escaped text");
    return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
  }

  private static String teams(Request request) {
    JsonNode json = json(request);
    require(request.bytes() <= 28_000, "at most 28 KB");
    require(json.path("type").asString().equals("message"), "type message");
    JsonNode attachment = json.path("attachments").path(0);
    require(
        attachment.path("contentType").asString().equals("application/vnd.microsoft.card.adaptive"),
        "an Adaptive Card");
    JsonNode card = attachment.path("content");
    require(card.path("type").asString().equals("AdaptiveCard") && card.has("version"), "a card");
    StringBuilder text = new StringBuilder();
    for (JsonNode block : card.path("body")) {
      require(block.path("type").asString().equals("RichTextBlock"), "a known element");
      block.path("inlines").forEach(run -> text.append(text(run, "text", 28_000)).append('\n'));
    }
    return text.toString();
  }

  private static String discord(Request request) {
    JsonNode json = json(request);
    require(request.query().contains("wait=true"), "a confirmed delivery");
    JsonNode mentions = json.path("allowed_mentions").path("parse");
    require(mentions.isArray() && mentions.isEmpty(), "no mentions");
    return text(json, "content", 2000).replaceAll("\\\\(\\p{Punct})", "$1");
  }

  private static String pagerDuty(Request request) {
    JsonNode json = json(request);
    require(request.bytes() <= 512_000, "at most 512 KB");
    require(text(json, "routing_key", 32).equals(ROUTING_KEY), "the integration key");
    String key = text(json, "dedup_key", 255);
    if (json.path("event_action").asString().equals("resolve")) {
      return "resolve " + key;
    }
    require(json.path("event_action").asString().equals("trigger"), "an action");
    JsonNode payload = json.path("payload");
    require(text(payload, "severity", 8).matches("critical|error|warning|info"), "a severity");
    require(!payload.path("source").asString().isEmpty(), "a source");
    var _ = OffsetDateTime.parse(payload.path("timestamp").asString());
    return "trigger " + key + " " + text(payload, "summary", 1024);
  }

  private static String ntfy(Request request) {
    require(request.bytes() < 4096, "less than 4096 bytes");
    require(request.header("X-Title").matches("[ -~]+"), "an ASCII title");
    require(request.header("X-Priority").matches("[1-5]"), "a priority");
    return request.body();
  }

  private static JsonNode json(Request request) {
    require(request.header("Content-Type").equals("application/json"), "JSON");
    return request.json();
  }

  private static String text(JsonNode json, String field, int max) {
    String text = json.path(field).asString();
    require(!text.isBlank() && text.length() <= max, field + " of 1 to " + max + " characters");
    return text;
  }

  private static void require(boolean condition, String expected) {
    if (!condition) {
      throw new IllegalArgumentException("expected " + expected);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
