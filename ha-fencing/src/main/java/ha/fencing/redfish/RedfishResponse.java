package ha.fencing.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import ha.fencing.device.Cause;
import ha.fencing.redfish.https.HttpMessage;
import ha.fencing.redfish.https.RedfishFailure;
import ha.model.json.Json;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A response of a Redfish service.
 *
 * @param json a missing node if the body is not JSON
 */
record RedfishResponse(String path, HttpMessage http, JsonNode json) {
  private static final int MAX_VALUES = 50_000;

  static RedfishResponse of(String path, HttpMessage http) {
    byte[] body = http.body().getBytes(UTF_8);
    try {
      Json.requireValuesAtMost(body, MAX_VALUES);
      return new RedfishResponse(path, http, Json.read(body, JsonNode.class));
    } catch (IllegalArgumentException e) {
      return new RedfishResponse(path, http, MissingNode.getInstance());
    }
  }

  /** The value of a string without control characters; empty for any other node. */
  static String text(JsonNode node) {
    return node.isString() ? node.stringValue().strip().replaceAll("\\p{Cc}", "?") : "";
  }

  /** The target of a link, or an empty string. */
  static String link(JsonNode node) {
    return text(node.path("@odata.id"));
  }

  /** The links in a collection. */
  static List<String> members(JsonNode collection) {
    return collection.path("Members").valueStream().map(RedfishResponse::link).toList();
  }

  int status() {
    return http.status();
  }

  boolean isSuccess() {
    return status() / 100 == 2;
  }

  /** The body of a successful response. */
  JsonNode require() throws RedfishFailure {
    if (!isSuccess()) {
      throw failure();
    }
    return json;
  }

  /** Quotes only message IDs, because the text of a message may repeat a password. */
  RedfishFailure failure() {
    List<String> ids =
        json.findValues("MessageId").stream()
            .map(RedfishResponse::text)
            .map(id -> id.substring(id.lastIndexOf('.') + 1))
            .filter(id -> id.matches("\\w{1,60}"))
            .limit(3)
            .toList();
    String answer =
        " (HTTP %s for %.200s)".formatted((status() + " " + String.join(", ", ids)).strip(), path);
    if (status() == 429 || status() == 503 || ids.contains("SYS518")) {
      return new RedfishFailure(Cause.BUSY, "the BMC is busy or not ready" + answer);
    }
    if (ids.contains("OemLicenseNotPassed")) {
      return new RedfishFailure(Cause.PRIVILEGE, "the BMC requires a license for Redfish" + answer);
    }
    if (ids.contains("PasswordChangeRequired")) {
      return new RedfishFailure(
          Cause.PRIVILEGE, "the BMC requires a new password for the account" + answer);
    }
    return switch (status()) {
      case 401 ->
          new RedfishFailure(
              Cause.BAD_PASSWORD, "the BMC refused the user name or password" + answer);
      case 403 ->
          new RedfishFailure(
              Cause.PRIVILEGE, "the account's role does not allow the request" + answer);
      case 404 ->
          new RedfishFailure(
              Cause.FAILED, "the BMC lacks a resource; check that Redfish is enabled" + answer);
      default -> new RedfishFailure(Cause.FAILED, "the BMC refused the request" + answer);
    };
  }
}
