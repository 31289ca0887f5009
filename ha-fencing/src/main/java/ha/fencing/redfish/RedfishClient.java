package ha.fencing.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.Secret;
import ha.fencing.redfish.https.HttpMessage;
import ha.fencing.redfish.https.PinnedHttps;
import ha.fencing.redfish.https.RedfishFailure;
import ha.fencing.sensors.SensorRead;
import ha.model.json.Json;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/**
 * Authenticated requests to one Redfish service, for one operation on one thread. Clients share no
 * lock or connection, so one operation never waits for another.
 */
final class RedfishClient implements AutoCloseable {
  static final String ROOT = "/redfish/v1/";

  private static final int MAX_REDIRECTS = 3;
  private static final Duration LOGOUT_TIMEOUT = Duration.ofSeconds(5);

  private final RedfishSettings settings;
  private final Secret password;
  private final PinnedHttps https;
  private Map<String, String> credentials;
  private String session = "";
  private Optional<SensorRead> sensorRead = Optional.empty();

  private record RedfishRequest(
      String method, String link, Map<String, String> headers, String body) {
    RedfishRequest with(Map<String, String> more) {
      Map<String, String> all = new TreeMap<>(headers);
      all.putAll(more);
      return new RedfishRequest(method, link, all, body);
    }
  }

  RedfishClient(RedfishSettings settings, Secret password) {
    this.settings = settings;
    this.password = password;
    this.https =
        new PinnedHttps(settings.origin(), settings.certificate(), settings.connectTimeout());
    String login = settings.user() + ":" + new String(password.bytes(), UTF_8);
    this.credentials =
        Map.of(
            "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
  }

  /** Sends nothing but the logout after the read has been canceled. */
  void cancelWith(SensorRead read) {
    sensorRead = Optional.of(read);
  }

  RedfishResponse get(String link, Deadline deadline) throws RedfishFailure {
    return authenticated(new RedfishRequest("GET", link, Map.of(), ""), deadline, () -> true);
  }

  /** Reads the resource that a link object refers to. */
  JsonNode follow(JsonNode link, Deadline deadline) throws RedfishFailure {
    return get(RedfishResponse.link(link), deadline).require();
  }

  /**
   * Sends a POST or PATCH. Some BMCs refuse {@code If-Match} and others require it, so the header
   * is sent only on demand.
   *
   * @param resource the resource whose ETag applies
   * @param wanted queried immediately before each transmission
   */
  RedfishResponse change(
      String method,
      String link,
      Map<String, String> body,
      String resource,
      Deadline deadline,
      BooleanSupplier wanted)
      throws RedfishFailure {
    RedfishRequest request = new RedfishRequest(method, link, Map.of(), Json.text(body));
    RedfishResponse response = authenticated(request, deadline, wanted);
    if (response.status() == 412 || response.status() == 428) {
      String etag = get(resource, deadline).http().header("etag");
      if (!etag.isEmpty()) {
        response = authenticated(request.with(Map.of("If-Match", etag)), deadline, wanted);
      }
      // A weak or malformed ETag never matches.
      if (etag.isEmpty() || response.status() == 412) {
        response = authenticated(request.with(Map.of("If-Match", "*")), deadline, wanted);
      }
    }
    return response;
  }

  /**
   * Sessions are scarce and failed logins get a client blocked, so a session is the last resort.
   */
  private RedfishResponse authenticated(
      RedfishRequest request, Deadline deadline, BooleanSupplier wanted) throws RedfishFailure {
    RedfishResponse response = send(request.with(credentials), deadline, wanted);
    boolean offersBasic =
        response.http().header("www-authenticate").toLowerCase(Locale.ROOT).contains("basic");
    return (response.status() == 401 && !offersBasic && openSession(deadline))
        ? send(request.with(credentials), deadline, wanted)
        : response;
  }

  private boolean openSession(Deadline deadline) throws RedfishFailure {
    JsonNode root =
        send(new RedfishRequest("GET", ROOT, Map.of(), ""), deadline, () -> true).json();
    String sessions = RedfishResponse.link(root.at("/Links/Sessions"));
    if (sessions.isEmpty()) {
      return false;
    }
    String login =
        Json.text(
            Map.of("UserName", settings.user(), "Password", new String(password.bytes(), UTF_8)));
    RedfishResponse created =
        send(new RedfishRequest("POST", sessions, Map.of(), login), deadline, () -> true);
    if (!created.isSuccess()) {
      if (created.failure().reason() == Cause.BUSY) {
        throw created.failure();
      }
      return false;
    }
    credentials = Map.of("X-Auth-Token", created.http().header("x-auth-token"));
    session =
        created.http().headers().getOrDefault("location", RedfishResponse.link(created.json()));
    return true;
  }

  private RedfishResponse send(RedfishRequest request, Deadline deadline, BooleanSupplier wanted)
      throws RedfishFailure {
    Map<String, String> headers =
        request
            .with(
                Map.of(
                    "Host",
                    settings.origin().toString(),
                    "Accept",
                    "application/json",
                    "OData-Version",
                    "4.0",
                    "User-Agent",
                    "ha"))
            .headers();
    Set<Integer> redirects =
        request.method().equals("GET") ? Set.of(301, 302, 303, 307, 308) : Set.of(307, 308);
    String link = request.link();
    for (int i = 0; i <= MAX_REDIRECTS; i++) {
      if (sensorRead.isPresent() && sensorRead.get().isCanceled()) {
        throw new RedfishFailure(Cause.CANCELLED, "canceled");
      }
      String path = settings.origin().target(link);
      HttpMessage message =
          new HttpMessage(request.method() + " " + path + " HTTP/1.1", headers, request.body());
      HttpMessage response = https.exchange(message, deadline, wanted);
      if (!redirects.contains(response.status())) {
        return RedfishResponse.of(path, response);
      }
      link = response.header("location");
    }
    throw new RedfishFailure(Cause.FAILED, "the BMC returned too many redirects");
  }

  /** Logs out in the background, so that a failover does not wait for it. */
  @Override
  public void close() {
    sensorRead = Optional.empty();
    if (!session.isEmpty()) {
      Thread.ofVirtual().name("redfish-logout").start(this::logOut);
    }
  }

  private void logOut() {
    try {
      send(
          new RedfishRequest("DELETE", session, credentials, ""),
          Deadline.after(LOGOUT_TIMEOUT),
          () -> true);
    } catch (RedfishFailure e) {
      // The BMC deletes the session when it expires.
    }
  }
}
