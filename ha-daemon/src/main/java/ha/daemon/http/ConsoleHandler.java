package ha.daemon.http;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApiJson;
import ha.api.ConsoleLogin;
import ha.api.ConsoleSession;
import ha.api.Endpoints;
import ha.api.Here;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.call.DaemonError;
import ha.daemon.http.SerialConsoles.SerialCaller;
import ha.daemon.http.Sessions.Pass;
import ha.model.key.Spelling;
import ha.model.message.Fix;
import ha.storage.host.ImageFiles;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Handles browser requests. It authenticates the caller and rejects cross-site requests, but leaves
 * authorization to the API.
 */
final class ConsoleHandler extends Handler.Abstract {
  /** Cross-origin pages cannot send this header, because no response grants CORS permission. */
  static final String HEADER = "X-Ha-Console";

  private static final String SESSION = "/v1/session";
  private static final String EVENTS = "/v1/events";
  private static final String SERIAL = "/v1/vms/serial";
  private static final int LONGEST_LOGIN_BYTES = 1024;

  /** The total limit on concurrent requests, so that clients cannot exhaust the memory. */
  private static final int MOST_UNDER_WAY = 800;

  private static final Fix NEW_LINK =
      Fix.hactl("console").after("to get a new link, run this command on this node");

  /** Omits Strict-Transport-Security, which would apply to all other ports of the host too. */
  private static final HttpFields GUARDS =
      HttpFields.build()
          .put(
              "Content-Security-Policy",
              "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self';"
                  + " frame-ancestors 'none'")
          .put("X-Content-Type-Options", "nosniff")
          .put("X-Frame-Options", "DENY")
          .put("Referrer-Policy", "no-referrer")
          .put("Cross-Origin-Opener-Policy", "same-origin")
          .put("Cross-Origin-Resource-Policy", "same-origin")
          .put(HttpHeader.CACHE_CONTROL, "no-store")
          .asImmutable();

  private final ListenerBackend backend;
  private final Sessions sessions;
  private final EventStreams streams;
  private final SerialConsoles serial;
  private final Executor threads;
  private final ApiHttpHandler api;
  private final ImageUploads uploads;
  private final Pages pages = new Pages();
  private final Semaphore places = new Semaphore(MOST_UNDER_WAY);

  /**
   * The name includes the node, because cookies ignore ports and a host may run several daemons.
   */
  private final String cookie;

  ConsoleHandler(
      ListenerBackend backend,
      Sessions sessions,
      EventStreams streams,
      SerialConsoles serial,
      Executor threads) {
    this.backend = backend;
    this.sessions = sessions;
    this.streams = streams;
    this.serial = serial;
    this.threads = threads;
    this.api =
        new ApiHttpHandler(backend::ask, backend::role, ApiHttpHandler.Timeouts.CONSOLE, threads);
    this.uploads = new ImageUploads(backend.node(), backend::ask, api, ImageFiles.LOCAL);
    this.cookie = "__Host-ha-" + backend.node();
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    response.getHeaders().add(GUARDS);
    if (!places.tryAcquire()) {
      // Send no body, because a client could leave it unread.
      response.setStatus(HttpStatus.TOO_MANY_REQUESTS_429);
      callback.succeeded();
      return true;
    }
    Request.addCompletionListener(request, _ -> places.release());
    String path = Request.getPathInContext(request);
    if (!path.startsWith("/v1/")) {
      pages.serve(request, response, callback);
      return true;
    }
    String route = request.getMethod() + " " + path;
    String browser = Request.getRemoteAddr(request);
    Optional<Pass> session = session(request);
    if (isForeign(request, path)) {
      answer(foreign(browser, route, session), response, callback);
    } else if (route.equals("POST " + SESSION)) {
      answer(logIn(request, browser, response), response, callback);
    } else if (session.isEmpty()) {
      String message = "you are not logged in, or your session has ended";
      ApiHttpHandler.send(
          ApiReply.failed(Kind.NO_SESSION, DaemonError.CONSOLE_LOGIN_REQUIRED, message, NEW_LINK),
          response,
          callback);
    } else if (route.equals("GET " + SESSION)) {
      answer(looking(browser, session.get()).thenApply(this::who), response, callback);
    } else if (route.equals("DELETE " + SESSION)) {
      answer(logOut(browser, session.get(), response), response, callback);
    } else if (route.equals("GET " + EVENTS)) {
      stream(browser, session.get(), response, callback);
    } else if (route.equals("POST " + ImageUploads.PATH)) {
      uploads.take(request, caller(browser, session.get()), response, callback);
    } else if (route.equals("POST " + SERIAL)) {
      sendFailure(
          serialCaller(browser, session.get())
              .thenAccept(caller -> serial.open(caller, request, response, callback)),
          response,
          callback);
    } else if (route.equals("POST " + SERIAL + "/input")) {
      answer(
          serialCaller(browser, session.get()).thenCompose(caller -> serial.input(caller, request)),
          response,
          callback);
    } else {
      api.take(request, caller(browser, session.get()), response, callback);
    }
    return true;
  }

  private static void answer(
      CompletableFuture<ApiReply> answer, Response response, Callback callback) {
    var _ =
        answer
            .exceptionally(ApiHttpHandler::failed)
            .thenAccept(reply -> ApiHttpHandler.send(reply, response, callback));
  }

  /** Answers only if the stream could not be started. */
  private static void sendFailure(
      CompletableFuture<Void> started, Response response, Callback callback) {
    var _ =
        started.exceptionally(failure -> {
          ApiHttpHandler.send(ApiHttpHandler.failed(failure), response, callback);
          return null;
        });
  }

  // ---- who calls -----------------------------------------------------------------------------

  private Optional<Pass> session(Request request) {
    return Request.getCookies(request).stream()
        .filter(sent -> sent.getName().equals(cookie))
        .flatMap(sent -> sessions.of(sent.getValue()).stream())
        .findFirst();
  }

  private CompletableFuture<HttpCaller> caller(String browser, Pass session) {
    return backend
        .callers()
        .groups(session.user(), session.root())
        .thenApply(groups -> {
          // Every account has a group. The suffix keeps a deleted one from matching "user:NAME".
          boolean unknown = groups.filter(List::isEmpty).isPresent();
          String user = session.user() + (unknown ? "(unknown account)" : "");
          return new HttpCaller(user + "@" + backend.node(), groups, Optional.of(browser));
        });
  }

  /** A status call by this user, used to check for the minimum permission. */
  private CompletableFuture<ApiCall> looking(String browser, Pass session) {
    return caller(browser, session).thenApply(caller -> caller.call(Endpoints.STATUS));
  }

  private CompletableFuture<SerialCaller> serialCaller(String browser, Pass session) {
    BooleanSupplier stillAdmin =
        () ->
            looking(browser, session)
                .thenApply(call -> sessions.goesOn(session) && backend.adminRefusal(call).isEmpty())
                .exceptionally(_ -> false)
                .join();
    return looking(browser, session).thenApply(call -> new SerialCaller(session, call, stillAdmin));
  }

  private ApiCall ofNobody(String browser) {
    return new HttpCaller("@" + backend.node(), Optional.of(List.of()), Optional.of(browser))
        .call(Endpoints.STATUS);
  }

  /** SameSite cookies are not enough, because other ports of this host are the same site. */
  private static boolean isForeign(Request request, String path) {
    String site = Objects.requireNonNullElse(request.getHeaders().get("Sec-Fetch-Site"), "none");
    boolean marked =
        "1".equals(request.getHeaders().get(HEADER)) || path.equals(EVENTS) || path.equals(SESSION);
    return !marked || !(site.equals("same-origin") || site.equals("none"));
  }

  private CompletableFuture<ApiReply> foreign(
      String browser, String route, Optional<Pass> session) {
    String message = "this request did not come from the web console";
    return session
        .map(known -> looking(browser, known))
        .orElseGet(() -> CompletableFuture.completedFuture(ofNobody(browser)))
        .thenApply(call -> {
          backend.audit().atTheDoor(call, route, Optional.of(message));
          return ApiReply.failed(
              Kind.DENIED,
              DaemonError.CONSOLE_FOREIGN_REQUEST,
              message,
              Fix.advice("send the header " + HEADER + ": 1"));
        });
  }

  // ---- sessions ------------------------------------------------------------------------------

  private CompletableFuture<ApiReply> logIn(Request request, String browser, Response response) {
    return ApiHttpHandler.body(request, LONGEST_LOGIN_BYTES)
        .thenComposeAsync(
            body -> {
              Optional<Sessions.Granted> granted = token(body).flatMap(sessions::logIn);
              if (granted.isEmpty()) {
                String message =
                    "this link has already been used, has expired, or belongs to another node";
                backend.audit().atTheDoor(ofNobody(browser), "log in", Optional.of(message));
                return CompletableFuture.completedFuture(
                    ApiReply.failed(
                        Kind.NO_SESSION, DaemonError.CONSOLE_LOGIN_REQUIRED, message, NEW_LINK));
              }
              setCookie(response, granted.get().secret(), Sessions.SESSION_LIFE);
              return looking(browser, granted.get().pass())
                  .thenApply(call -> {
                    backend
                        .audit()
                        .atTheDoor(call, "log in", backend.refusal(call).map(ApiError::message));
                    return who(call);
                  });
            },
            threads);
  }

  private static Optional<String> token(byte[] body) {
    try {
      return Optional.of(ApiJson.read(body, ConsoleLogin.class).token());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private CompletableFuture<ApiReply> logOut(String browser, Pass session, Response response) {
    sessions.logOut(session);
    setCookie(response, "", Duration.ZERO);
    return looking(browser, session)
        .thenApply(call -> {
          backend.audit().atTheDoor(call, "log out", Optional.empty());
          return ApiReply.ok(new Here(backend.node()));
        });
  }

  private void setCookie(Response response, String value, Duration life) {
    Response.addCookie(
        response,
        HttpCookie.build(cookie, value)
            .path("/")
            .maxAge(life.toSeconds())
            .secure(true)
            .httpOnly(true)
            .sameSite(HttpCookie.SameSite.STRICT)
            .build());
  }

  private ApiReply who(ApiCall call) {
    String cluster = backend.definitions().get().cluster().name();
    String role = backend.role(call).map(Spelling::of).orElse("");
    return backend
        .refusal(call)
        .map(ApiReply::failed)
        .orElseGet(
            () -> ApiReply.ok(new ConsoleSession(call.user(), role, backend.node(), cluster)));
  }

  private void stream(String browser, Pass session, Response response, Callback callback) {
    Supplier<CompletableFuture<Boolean>> allowed =
        () ->
            looking(browser, session)
                .thenApply(call -> sessions.goesOn(session) && backend.refusal(call).isEmpty());
    CompletableFuture<Void> started =
        looking(browser, session)
            .thenAccept(call ->
                backend
                    .refusal(call)
                    .ifPresentOrElse(
                        refusal -> {
                          backend.audit().atTheDoor(call, "events", Optional.of(refusal.message()));
                          ApiHttpHandler.send(ApiReply.failed(refusal), response, callback);
                        },
                        () -> streams.add(session.user(), allowed, response, callback)));
    sendFailure(started, response, callback);
  }
}
