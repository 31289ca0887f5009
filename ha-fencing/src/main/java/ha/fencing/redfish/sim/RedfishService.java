package ha.fencing.redfish.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import ha.fencing.ipmi.sim.PowerSwitch;
import ha.fencing.ipmi.sim.SimulatedSensors;
import ha.fencing.redfish.https.HttpMessage;
import ha.model.json.Json;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Answers the requests of a simulated controller. Thread-safe. */
final class RedfishService {
  private static final String ETAG = "\"1\"";
  private static final int MIN_PASSWORD = 8;

  final List<String> commands = new CopyOnWriteArrayList<>();
  final Set<String> sessions = ConcurrentHashMap.newKeySet();

  private final PowerSwitch power;
  private final RedfishBehavior behavior;
  private final RedfishDocuments documents;
  private String password;
  private int requests;
  private int failedLogins;
  private boolean poweringOff;
  private boolean justChanged;

  RedfishService(
      PowerSwitch power, String password, RedfishBehavior behavior, SimulatedSensors sensors) {
    this.power = power;
    this.password = password;
    this.behavior = behavior;
    this.documents = new RedfishDocuments(behavior, sensors);
  }

  synchronized HttpMessage answer(HttpMessage request) {
    String[] words = request.startLine().split(" ", -1);
    if (words.length != 3
        || (behavior.has(RedfishQuirk.REFUSES_KEEP_ALIVE)
            && !request.header("connection").equals("close"))
        || (behavior.has(RedfishQuirk.REFUSES_IDENTITY_ENCODING)
            && request.header("accept-encoding").equals("identity"))) {
      return error(400, "GeneralError");
    }
    if (behavior.has(RedfishQuirk.NOT_READY)) {
      return error(500, "SYS518");
    }
    if (behavior.has(RedfishQuirk.OVERLOADED) && ++requests % 7 == 0) {
      return error(503, "ServiceTemporarilyUnavailable");
    }
    if (behavior.has(RedfishQuirk.REDIRECTS) && !words[1].endsWith("/")) {
      return response(308, Map.of("Location", behavior.linkPrefix + words[1] + "/"), "");
    }
    try {
      return route(words[0], words[1].replaceFirst("/$", ""), request);
    } catch (IllegalArgumentException e) {
      return error(400, "MalformedJSON");
    }
  }

  private HttpMessage route(String method, String path, HttpMessage request) {
    if (method.equals("POST") && path.equals(RedfishDocuments.SESSIONS)) {
      return openSession(request);
    }
    if (!RedfishDocuments.ROOT.startsWith(path) && !isAuthenticated(request)) {
      return unauthorized();
    }
    if ((behavior.has(RedfishQuirk.UNLICENSED_ACCOUNTS)
            && path.startsWith(RedfishDocuments.ACCOUNT_SERVICE))
        || (behavior.has(RedfishQuirk.UNLICENSED_SYSTEMS)
            && path.startsWith(RedfishDocuments.SYSTEMS))) {
      return error(403, "OemLicenseNotPassed");
    }
    if (method.equals("GET")) {
      String etag = behavior.has(RedfishQuirk.WEAK_ETAG) ? "W/" + ETAG : ETAG;
      Map<String, String> headers =
          Map.of("ETag", behavior.has(RedfishQuirk.EMPTY_ETAG) ? "" : etag);
      String state = power.isOn() ? "On" : "Off";
      return documents
          .get(path, poweringOff ? "PoweringOff" : state)
          .map(body -> response(200, headers, body))
          .orElseGet(() -> error(404, "ResourceMissingAtURI"));
    }
    if (method.equals("DELETE") && sessions.remove(path.substring(path.lastIndexOf('/') + 1))) {
      return response(204, Map.of(), "");
    }
    if (method.equals("POST") && path.equals(documents.systemPath() + RedfishDocuments.RESET)) {
      return refusal(request).orElseGet(() -> reset(field(request, "ResetType")));
    }
    if (method.equals("PATCH") && path.equals(RedfishDocuments.ACCOUNT)) {
      return refusal(request).orElseGet(() -> setPassword(field(request, "Password")));
    }
    return error(404, "ResourceMissingAtURI");
  }

  private static String field(HttpMessage request, String name) {
    return Json.read(request.body(), JsonNode.class).path(name).asString("");
  }

  private boolean isAuthenticated(HttpMessage request) {
    String[] login = request.header("authorization").split(" ", 2);
    return (login.length == 2
            && login[0].equals("Basic")
            && !behavior.has(RedfishQuirk.SESSIONS_ONLY))
        ? logIn(new String(Base64.getDecoder().decode(login[1]), UTF_8))
        : sessions.contains(request.header("x-auth-token"));
  }

  private boolean logIn(String login) {
    boolean correct = login.equals(SimulatedRedfish.USER + ":" + password);
    failedLogins += correct ? 0 : 1;
    return correct && !(behavior.has(RedfishQuirk.BLOCKS_AFTER_FAILED_LOGINS) && failedLogins >= 3);
  }

  private HttpMessage unauthorized() {
    Map<String, String> headers =
        behavior.has(RedfishQuirk.SESSIONS_ONLY)
            ? Map.of()
            : Map.of("WWW-Authenticate", "Basic realm=\"bmc\"");
    return response(401, headers, documents.error("NoValidSession", "Log in first."));
  }

  private HttpMessage openSession(HttpMessage request) {
    if (behavior.has(RedfishQuirk.NO_FREE_SESSION)
        || (behavior.has(RedfishQuirk.SINGLE_SESSION) && !sessions.isEmpty())) {
      return error(503, "RAC0218");
    }
    if (!logIn(field(request, "UserName") + ":" + field(request, "Password"))) {
      return unauthorized();
    }
    String token = UUID.randomUUID().toString();
    String path = RedfishDocuments.SESSIONS + "/" + token;
    sessions.add(token);
    return response(
        201,
        Map.of("X-Auth-Token", token, "Location", path),
        RedfishDocuments.document(path, Map.of()));
  }

  private Optional<HttpMessage> refusal(HttpMessage change) {
    if (behavior.has(RedfishQuirk.READ_ONLY)) {
      return Optional.of(error(403, "InsufficientPrivilege"));
    }
    String etag = change.header("if-match");
    if (etag.isEmpty()) {
      boolean required =
          Stream.of(RedfishQuirk.REQUIRES_IF_MATCH, RedfishQuirk.WEAK_ETAG, RedfishQuirk.EMPTY_ETAG)
              .anyMatch(behavior::has);
      return required ? Optional.of(error(428, "PreconditionRequired")) : Optional.empty();
    }
    boolean matches =
        Set.of(ETAG, "*").contains(etag) && !behavior.has(RedfishQuirk.REFUSES_IF_MATCH);
    return matches ? Optional.empty() : Optional.of(error(412, "PreconditionFailed"));
  }

  private HttpMessage setPassword(String next) {
    if (next.length() < MIN_PASSWORD) {
      return response(
          400, Map.of(), documents.error("PropertyValueFormatError", next + " is too short."));
    }
    password = next;
    return response(204, Map.of(), "");
  }

  private HttpMessage reset(String type) {
    commands.add(type);
    if (behavior.has(RedfishQuirk.BUSY_FOR_COMMANDS)) {
      return error(503, "ServiceTemporarilyUnavailable");
    }
    if (!documents.resetTypes().contains(type)) {
      return error(400, "ActionParameterNotSupported");
    }
    boolean on = type.equals("On") || (type.equals("PushPowerButton") && !power.isOn());
    boolean alreadyOff = !on && !power.isOn();
    boolean early = justChanged;
    justChanged = false;
    if (behavior.has(RedfishQuirk.INVALID_FOR_STATE) && (alreadyOff || early)) {
      return error(400, "InvalidOperationForSystemState");
    }
    if ((behavior.has(RedfishQuirk.CONFLICT_WHEN_OFF) && alreadyOff)
        || (behavior.has(RedfishQuirk.REFUSES_EARLY_POWER_ON) && on && early)) {
      return error(409, "ResourceInUse");
    }
    if (on != power.isOn() && !poweringOff && !behavior.has(RedfishQuirk.IGNORES_COMMANDS)) {
      switchPower(on);
    }
    String task = RedfishDocuments.ROOT + "/TaskService/Tasks/1";
    return behavior.has(RedfishQuirk.ANSWERS_WITH_TASK)
        ? response(
            202,
            Map.of("Location", task),
            RedfishDocuments.document(task, Map.of("TaskState", "Running")))
        : response(204, Map.of(), "");
  }

  private void switchPower(boolean on) {
    justChanged = true;
    if (on) {
      power.powerOn();
    } else if (behavior.powerOffDelay.isZero()) {
      cutPower();
    } else {
      poweringOff = true;
      CompletableFuture.delayedExecutor(
              behavior.powerOffDelay.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
          .execute(this::cutPower);
    }
  }

  private synchronized void cutPower() {
    power.powerOff();
    poweringOff = false;
  }

  private HttpMessage error(int status, String id) {
    return response(status, Map.of(), documents.error(id, "The request failed."));
  }

  private HttpMessage response(int status, Map<String, String> headers, String body) {
    String start = "HTTP/1.1 " + status + " Simulated";
    if (body.isEmpty() || !behavior.has(RedfishQuirk.CHUNKED)) {
      return new HttpMessage(start, headers, body);
    }
    Map<String, String> all = new TreeMap<>(headers);
    all.put("Transfer-Encoding", "chunked");
    String rest = body.substring(1);
    return new HttpMessage(
        start,
        all,
        "1\r\n%c\r\n%x\r\n%s\r\n0\r\n\r\n"
            .formatted(body.charAt(0), rest.getBytes(UTF_8).length, rest));
  }
}
