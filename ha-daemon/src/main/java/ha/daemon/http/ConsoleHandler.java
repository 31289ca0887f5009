package ha.daemon.http;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ConsoleLogin;
import ha.api.ConsoleRoute;
import ha.api.ConsoleSession;
import ha.api.Endpoints;
import ha.api.Here;
import ha.api.Refusal;
import ha.api.RequestLimits;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.DaemonError;
import ha.daemon.http.SerialConsoles.ConsoleKind;
import ha.daemon.http.SerialConsoles.SerialCaller;
import ha.daemon.http.Sessions.Pass;
import ha.model.ResourceId;
import ha.model.key.Spelling;
import ha.model.ledger.ApiToken;
import ha.model.message.Fix;
import ha.vm.image.ImageFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
 * Handles the requests of browsers and scripts. It authenticates the caller and rejects cross-site
 * requests, but leaves authorization to the API.
 */
final class ConsoleHandler extends Handler.Abstract {
  /** Cross-origin pages cannot send this header, because no response grants CORS permission. */
  static final String HEADER = "X-Ha-Console";

  private static final String BEARER = "Bearer ";

  /** The routes that need no {@link #HEADER}. */
  private static final Set<ConsoleRoute> UNMARKED =
      Set.of(ConsoleRoute.LOG_IN, ConsoleRoute.SESSION, ConsoleRoute.LOG_OUT, ConsoleRoute.EVENTS);

  private static final int LONGEST_LOGIN_BYTES = 1024;

  /** The total limit on concurrent requests, so that clients cannot exhaust the memory. */
  private static final int MAX_CONCURRENT_REQUESTS = 800;

  private static final Fix NEW_LINK =
      Fix.hactl("console").after("use a token, or get a login link with this command on this node");

  /** Omits Strict-Transport-Security, which would apply to all other ports of the host too. */
  private static final HttpFields GUARDS =
      HttpFields.build()
          .put(
              "Content-Security-Policy",
              "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self';"
                  + " frame-ancestors 'none';"
                  // noVNC draws the cursor from a data URL.
                  + " img-src 'self' data:")
          .put("X-Content-Type-Options", "nosniff")
          .put("X-Frame-Options", "DENY")
          .put("Referrer-Policy", "no-referrer")
          .put("Cross-Origin-Opener-Policy", "same-origin")
          .put("Cross-Origin-Resource-Policy", "same-origin")
          .put(HttpHeader.CACHE_CONTROL, "no-store")
          .asImmutable();

  private final ListenerBackend backend;
  private final Sessions sessions;
  private final TokenVerifier tokens;
  private final EventStreams streams;
  private final SerialConsoles serial;
  private final Executor threads;
  private final ApiHttpHandler api;
  private final ImageUploads uploads;
  private final OvaImports imports;
  private final Pages pages = new Pages();
  private final Semaphore places = new Semaphore(MAX_CONCURRENT_REQUESTS);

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
    this.tokens = new TokenVerifier(backend, sessions.clock());
    this.streams = streams;
    this.serial = serial;
    this.threads = threads;
    this.api =
        new ApiHttpHandler(backend::ask, backend::role, ApiHttpHandler.Timeouts.CONSOLE, threads);
    this.uploads = new ImageUploads(backend.node(), backend::ask, api, ImageFiles.LOCAL);
    this.imports = new OvaImports(backend, api, ImageFiles.LOCAL);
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
    Optional<ConsoleRoute> route = ConsoleRoute.find(request.getMethod(), path);
    String browser = Request.getRemoteAddr(request);
    Optional<Pass> session = session(request);
    // A session takes precedence, because a proxy may add an Authorization header of its own.
    Optional<String> bearer = bearer(request).filter(_ -> session.isEmpty());
    if (isForeign(request, route, session.isPresent())) {
      answer(foreign(browser, request.getMethod() + " " + path, session), response, callback);
    } else if (route.equals(Optional.of(ConsoleRoute.LOG_IN))) {
      if (acceptsQuery(ConsoleRoute.LOG_IN, request, response, callback)) {
        answer(logIn(request, browser, response), response, callback);
      }
    } else {
      try {
        Pass pass = session.isPresent() ? session.get() : authenticate(bearer, browser);
        route.ifPresentOrElse(
            own -> serve(own, browser, pass, request, response, callback),
            () -> serveApi(browser, pass, request, response, callback));
      } catch (Refusal e) {
        api.take(
            request, CompletableFuture.failedFuture(challenge(e, response)), response, callback);
      }
    }
    return true;
  }

  private void serveApi(
      String browser, Pass session, Request request, Response response, Callback callback) {
    limited(browser, session)
        .ifPresentOrElse(
            token ->
                answer(
                    ApiHttpHandler.body(request, RequestLimits.SMALL_BYTES)
                        .thenComposeAsync(
                            body ->
                                token.answer(
                                    request.getMethod(),
                                    Request.getPathInContext(request),
                                    query(request),
                                    body),
                            threads),
                    response,
                    callback),
            () -> api.take(request, caller(browser, session), response, callback));
  }

  private Optional<VmTokenRequests> limited(String browser, Pass session) {
    return sessions
        .token(session)
        .filter(token -> !token.vms().isEmpty())
        .map(token -> new VmTokenRequests(backend, tokenCaller(browser, session), token.vms()));
  }

  private void serve(
      ConsoleRoute route,
      String browser,
      Pass session,
      Request request,
      Response response,
      Callback callback) {
    if (!acceptsQuery(route, request, response, callback)) {
      return;
    }
    switch (route) {
      case LOG_IN -> throw new IllegalStateException("a login needs no session");
      case SESSION ->
          answer(
              looking(browser, session).thenApply(call -> who(call, session)), response, callback);
      case LOG_OUT -> answer(logOut(browser, session, response), response, callback);
      case EVENTS -> stream(browser, session, response, callback);
      case UPLOAD_IMAGE ->
          uploads.take(request, () -> caller(browser, session), response, callback);
      case OPEN_OVA, UPLOAD_OVA, OVA_STATE, PLAN_OVA, CLOSE_OVA ->
          imports.take(route, request, caller(browser, session), response, callback);
      case SERIAL, SCREEN ->
          sendFailure(
              serialCaller(browser, session)
                  .thenAccept(caller ->
                      serial.open(ConsoleKind.of(route), caller, request, response, callback)),
              response,
              callback);
      case SERIAL_INPUT, SCREEN_INPUT ->
          answer(
              serialCaller(browser, session).thenCompose(caller -> serial.input(caller, request)),
              response,
              callback);
    }
  }

  /** Sends the error if the result is false. */
  private boolean acceptsQuery(
      ConsoleRoute route, Request request, Response response, Callback callback) {
    try {
      route.checkQuery(query(request));
      return true;
    } catch (IllegalArgumentException e) {
      api.refuse(ApiReply.malformed(e), request, response, callback);
      return false;
    }
  }

  private static String query(Request request) {
    return Objects.requireNonNullElse(request.getHttpURI().getQuery(), "");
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

  private static Optional<String> bearer(Request request) {
    return Optional.ofNullable(request.getHeaders().get(HttpHeader.AUTHORIZATION))
        .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        .map(value -> value.substring(BEARER.length()));
  }

  /** Authenticates a request that has no session. */
  private Pass authenticate(Optional<String> bearer, String browser) throws Refusal {
    if (bearer.isEmpty()) {
      String message = "you are not logged in, or your session has ended";
      throw new Refusal(DaemonError.CONSOLE_LOGIN_REQUIRED, message, NEW_LINK);
    }
    ApiToken token = verify(bearer.get(), browser, "use token");
    Pass pass = Pass.bearing(token);
    if (tokens.isNewUse(token, browser)) {
      ApiCall call = tokenCaller(browser, pass).call(Endpoints.STATUS);
      backend.audit().atTheDoor(call, "use token", Optional.empty());
    }
    return pass;
  }

  private ApiToken verify(String secret, String browser, String action) throws Refusal {
    try {
      return tokens.verify(secret, browser);
    } catch (Refusal e) {
      backend.audit().atTheDoor(ofNobody(browser), action, Optional.of(e.error().message()));
      throw e;
    }
  }

  /** Adds the header that HTTP defines for the refusal's status. */
  private static Refusal challenge(Refusal refusal, Response response) {
    if (refusal.error().kind() == Kind.TOO_MANY_ATTEMPTS) {
      response.getHeaders().put(HttpHeader.RETRY_AFTER, TokenVerifier.WINDOW.toSeconds());
    } else {
      response.getHeaders().put(HttpHeader.WWW_AUTHENTICATE, "Bearer realm=\"ha\"");
    }
    return refusal;
  }

  /** Without a valid token, this caller has no groups and therefore no role. */
  private HttpCaller tokenCaller(String browser, Pass session) {
    return new HttpCaller(
        session.user() + "@" + backend.node(),
        Optional.of(List.of()),
        Optional.of(browser),
        sessions.token(session).flatMap(ApiToken::clusterRole));
  }

  private CompletableFuture<HttpCaller> caller(String browser, Pass session) {
    if (session.tokenId().isPresent()) {
      return CompletableFuture.completedFuture(tokenCaller(browser, session));
    }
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
    Optional<VmTokenRequests> token = limited(browser, session);
    BooleanSupplier stillAllowed =
        () ->
            looking(browser, session)
                .thenApply(call ->
                    sessions.goesOn(session)
                        && (token.isPresent() || backend.adminRefusal(call).isEmpty()))
                .exceptionally(_ -> false)
                .join();
    return looking(browser, session)
        .thenApply(call -> new SerialCaller(session, call, token, stillAllowed));
  }

  private ApiCall ofNobody(String browser) {
    return new HttpCaller("@" + backend.node(), Optional.of(List.of()), Optional.of(browser))
        .call(Endpoints.STATUS);
  }

  /** SameSite cookies are not enough, because other ports of this host are the same site. */
  private static boolean isForeign(
      Request request, Optional<ConsoleRoute> route, boolean hasCookie) {
    String site = Objects.requireNonNullElse(request.getHeaders().get("Sec-Fetch-Site"), "none");
    boolean marked =
        !hasCookie
            || "1".equals(request.getHeaders().get(HEADER))
            || route.filter(UNMARKED::contains).isPresent();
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
              ConsoleLogin login;
              try {
                login = RequestLimits.readFromClient(body, ConsoleLogin.class);
              } catch (IllegalArgumentException e) {
                backend
                    .audit()
                    .atTheDoor(ofNobody(browser), "log in", Optional.of("malformed request"));
                return CompletableFuture.completedFuture(ApiReply.malformed(e));
              }
              Pass session;
              try {
                session = startSession(login, browser, response);
              } catch (Refusal e) {
                return CompletableFuture.failedFuture(challenge(e, response));
              }
              return looking(browser, session)
                  .thenApply(call -> {
                    backend
                        .audit()
                        .atTheDoor(
                            call, "log in", loginRefusal(call, session).map(ApiError::message));
                    return who(call, session);
                  });
            },
            threads);
  }

  private Pass startSession(ConsoleLogin login, String browser, Response response) throws Refusal {
    Optional<Sessions.Granted> ofLink = sessions.logIn(login.token());
    boolean remember = ofLink.isEmpty() && login.remember().orElse(false);
    Duration lifetime = remember ? Sessions.REMEMBERED_LIFE : Sessions.SESSION_LIFETIME;
    Sessions.Granted granted =
        ofLink.isPresent()
            ? ofLink.get()
            : sessions.logIn(verify(login.token(), browser, "log in"), lifetime);
    setCookie(response, granted.secret(), lifetime);
    return granted.pass();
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

  private void setCookie(Response response, String value, Duration lifetime) {
    Response.addCookie(
        response,
        HttpCookie.build(cookie, value)
            .path("/")
            .maxAge(lifetime.toSeconds())
            .secure(true)
            .httpOnly(true)
            .sameSite(HttpCookie.SameSite.STRICT)
            .build());
  }

  /** A valid token needs no role to log in. */
  private Optional<ApiError> loginRefusal(ApiCall call, Pass session) {
    return backend.refusal(call).filter(_ -> sessions.token(session).isEmpty());
  }

  private ApiReply who(ApiCall call, Pass session) {
    Optional<Instant> expires = sessions.token(session).map(ApiToken::expires);
    String cluster = backend.definitions().get().cluster().name();
    String role = backend.role(call).map(Spelling::of).orElse("");
    List<ResourceId> vms = sessions.token(session).map(ApiToken::vms).orElse(List.of());
    return loginRefusal(call, session)
        .map(ApiReply::failed)
        .orElseGet(() ->
            ApiReply.ok(
                new ConsoleSession(call.user(), role, backend.node(), cluster, expires, vms)));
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
