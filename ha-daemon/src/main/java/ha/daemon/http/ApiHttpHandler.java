package ha.daemon.http;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.RequestLimits;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.Durations;
import ha.model.definition.AccessRole;
import ha.model.message.Fix;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.IteratingNestedCallback;
import org.eclipse.jetty.util.Promise;
import org.eclipse.jetty.util.thread.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts HTTP requests to API calls. No thread blocks on a client or a reply. */
public final class ApiHttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ApiHttpHandler.class);

  /** Limits the responses that non-root users have not read yet, because the heap is small. */
  private static final long MAX_UNREAD_BYTES = 32 << 20;

  private static final int CHUNK_CHARACTERS = 64 << 10;

  /** The timeout for a reply from the main loop. */
  public static final Duration PATIENCE = Duration.ofSeconds(60);

  /** How long a client may keep sending after its request was refused. */
  private static final Duration DRAIN_TIME = Duration.ofSeconds(2);

  private final Function<ApiCall, CompletableFuture<ApiReply>> loop;
  private final Function<ApiCall, Optional<AccessRole>> roles;
  private final Timeouts timeouts;
  private final Executor threads;

  // Each privilege level has its own memory budget, so that a slow sender cannot delay a more
  // privileged caller.
  private final RequestMemory rootsRoom = new RequestMemory(RequestLimits.LARGE_BYTES);
  private final RequestMemory adminsRoom = new RequestMemory(RequestLimits.LARGE_BYTES);
  private final RequestMemory othersRoom = new RequestMemory(RequestLimits.LARGE_BYTES);

  private final AtomicLong unreadBytes = new AtomicLong();

  /**
   * Deadlines of a request.
   *
   * @param body for the whole body to arrive
   * @param deniedBody the same for a caller who lacks the role; it is read only for the audit log
   * @param answer for the loop to answer
   */
  record Timeouts(Duration body, Duration deniedBody, Duration answer) {
    static final Timeouts SOCKET =
        new Timeouts(Duration.ofSeconds(10), Duration.ofMillis(250), PATIENCE);

    /** A browser may be connected through a slow network. */
    static final Timeouts CONSOLE = new Timeouts(PATIENCE, PATIENCE, PATIENCE);
  }

  /** Creates a handler that leaves all role checks to {@code loop}. */
  public ApiHttpHandler(
      Function<ApiCall, CompletableFuture<ApiReply>> loop, Duration patience, Executor threads) {
    this(
        loop,
        _ -> Optional.of(AccessRole.ADMIN),
        new Timeouts(PATIENCE, PATIENCE, patience),
        threads);
  }

  /**
   * @param roles returns the caller's role, which determines how much is read from the caller
   */
  ApiHttpHandler(
      Function<ApiCall, CompletableFuture<ApiReply>> loop,
      Function<ApiCall, Optional<AccessRole>> roles,
      Timeouts timeouts,
      Executor threads) {
    this.loop = loop;
    this.roles = roles;
    this.timeouts = timeouts;
    this.threads = threads;
  }

  /** Answers a request of that caller. */
  public void take(
      Request request, CompletableFuture<HttpCaller> caller, Response response, Callback callback) {
    var _ =
        caller.whenComplete((who, failure) -> {
          if (failure == null) {
            take(request, who, response, callback);
          } else {
            refuse(failed(failure), request, response, callback);
          }
        });
  }

  private void take(Request request, HttpCaller who, Response response, Callback callback) {
    ApiCall head = call(request, new byte[0], who);
    int maximum = Routes.maxBodyBytes(head);
    long length = length(request, maximum);
    AccessRole needed = Routes.role(head);
    Optional<AccessRole> role = roles.apply(head).filter(has -> has.includes(needed));
    if (role.isEmpty()) {
      deny(request, length, who, response, callback);
    } else if (length > maximum) {
      ApiError error = RequestLimits.tooLong("the request body", maximum);
      refuse(ApiReply.failed(error), request, response, callback);
    } else {
      RequestMemory others = role.get() == AccessRole.ADMIN ? adminsRoom : othersRoom;
      RequestMemory room = who.groups().isEmpty() ? rootsRoom : others;
      // Until memory is available, the body stays in the kernel's socket buffer.
      room.enter(length, () -> serve(request, (int) length, who, room, response, callback));
    }
  }

  private void serve(
      Request request,
      int length,
      HttpCaller who,
      RequestMemory room,
      Response response,
      Callback callback) {
    var _ =
        body(request, length, timeouts.body())
            .thenComposeAsync(body -> ask(call(request, body, who)), threads)
            .whenCompleteAsync(
                (reply, failure) -> {
                  room.leave(length);
                  if (failure != null || who.groups().isEmpty()) {
                    send(failure == null ? reply : failed(failure), response, callback);
                  } else {
                    sendIfRoom(reply, response, callback);
                  }
                },
                threads);
  }

  /** The loop denies the call, so that the error and the audit entry are the usual ones. */
  private void deny(
      Request request, long length, HttpCaller who, Response response, Callback callback) {
    CompletableFuture<byte[]> body =
        length > RequestLimits.SMALL_BYTES
            ? CompletableFuture.completedFuture(new byte[0])
            : body(request, (int) length, timeouts.deniedBody()).exceptionally(_ -> new byte[0]);
    var _ =
        body.thenComposeAsync(bytes -> ask(call(request, bytes, who)), threads)
            .exceptionally(ApiHttpHandler::failed)
            .thenAcceptAsync(reply -> refuse(reply, request, response, callback), threads);
  }

  /**
   * Answers without waiting for the body, and closes the connection. The rest of the body is
   * discarded for a short time, because many clients read only after they have sent everything.
   */
  void refuse(ApiReply reply, Request request, Response response, Callback callback) {
    if (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2) {
      // An early answer would reset the stream, and some clients then discard the answer.
      drain(request, DRAIN_TIME, () -> send(reply, response, callback));
      return;
    }
    response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
    EndPoint connection = request.getConnectionMetaData().getConnection().getEndPoint();
    Runnable hangUp =
        () -> {
          callback.succeeded();
          connection.close();
        };
    send(
        reply, response, Callback.from(() -> drain(request, DRAIN_TIME, hangUp), callback::failed));
  }

  private static void drain(Request request, Duration timeout, Runnable then) {
    Scheduler.Task deadline = failAfter(timeout, request);
    Content.Source.consumeAll(
        request,
        Callback.from(() -> {
          deadline.cancel();
          then.run();
        }));
  }

  /** Fails the pending read of the body. */
  private static Scheduler.Task failAfter(Duration time, Request request) {
    return request
        .getComponents()
        .getScheduler()
        .schedule(
            () -> request.fail(new TimeoutException("the request body did not arrive in time")),
            time);
  }

  private void sendIfRoom(ApiReply reply, Response response, Callback callback) {
    int bytes = reply.body().length();
    if (bytes > RequestMemory.NOTHING_BYTES && unreadBytes.get() > MAX_UNREAD_BYTES) {
      String message = "too many large responses are waiting to be read";
      send(
          ApiReply.failed(RequestError.DAEMON_BUSY, message, Fix.advice("try again")),
          response,
          callback);
    } else {
      unreadBytes.addAndGet(bytes);
      send(reply, response, Callback.from(callback, () -> unreadBytes.addAndGet(-bytes)));
    }
  }

  /** An upper bound for the body length. HTTP/2 can send a body without announcing it. */
  private static long length(Request request, int most) {
    boolean mayBring =
        request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING)
            || (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2
                && HttpMethod.POST.is(request.getMethod()));
    return request.getLength() >= 0 ? request.getLength() : mayBring ? most : 0;
  }

  /** The body of a request. Fails if it is longer than the maximum or arrives too slowly. */
  static CompletableFuture<byte[]> body(Request request, int maxBytes) {
    return body(request, maxBytes, PATIENCE);
  }

  private static CompletableFuture<byte[]> body(Request request, int maxBytes, Duration timeout) {
    CompletableFuture<byte[]> body = new CompletableFuture<>();
    Content.Source.asByteArrayAsync(
        request, Math.max(1, maxBytes), Promise.Invocable.toPromise(body));
    Optional<Scheduler.Task> deadline =
        body.isDone() ? Optional.empty() : Optional.of(failAfter(timeout, request));
    return body.whenComplete((_, _) -> deadline.ifPresent(Scheduler.Task::cancel))
        .exceptionallyCompose(_ ->
            CompletableFuture.failedFuture(
                new IOException(
                    "the request body is longer than "
                        + maxBytes
                        + " bytes, or did not arrive completely within "
                        + Durations.rounded(timeout))));
  }

  /** Writes an answer, and ends the response. */
  static void send(ApiReply reply, Response response, Callback callback) {
    String body = reply.body();
    response.setStatus(reply.status());
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
    response
        .getHeaders()
        .put(HttpHeader.CONTENT_LENGTH, body.getBytes(StandardCharsets.UTF_8).length);
    // Many callers can share one large reply, so none keeps a whole copy while its client reads.
    new IteratingNestedCallback(callback) {
      private int position = -1;

      @Override
      protected Action process() {
        if (position == body.length()) {
          return Action.SUCCEEDED;
        }
        int start = Math.max(0, position);
        position = Math.min(body.length(), start + CHUNK_CHARACTERS);
        if (position < body.length() && Character.isLowSurrogate(body.charAt(position))) {
          position++;
        }
        byte[] chunk = body.substring(start, position).getBytes(StandardCharsets.UTF_8);
        response.write(position == body.length(), ByteBuffer.wrap(chunk), this);
        return Action.SCHEDULED;
      }
    }.iterate();
  }

  private static ApiCall call(Request request, byte[] body, HttpCaller caller) {
    return caller.call(
        request.getMethod(),
        Request.getPathInContext(request),
        Objects.requireNonNullElse(request.getHttpURI().getQuery(), ""),
        new String(body, StandardCharsets.UTF_8));
  }

  private CompletableFuture<ApiReply> ask(ApiCall call) {
    CompletableFuture<ApiReply> answer = loop.apply(call);
    return answer
        .copy()
        .orTimeout(timeouts.answer().toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((reply, failure) -> {
          if (failure != null) {
            answer.cancel(false);
          }
        });
  }

  /** Converts an exception to an error reply. */
  public static ApiReply failed(Throwable failure) {
    Throwable cause = failure instanceof CompletionException e ? e.getCause() : failure;
    return switch (cause) {
      case TimeoutException ignored ->
          ApiReply.failed(
              RequestError.DAEMON_TIMEOUT,
              "the daemon did not respond in time",
              Fix.hactl("status"));
      case Refusal e -> ApiReply.failed(e.error());
      case IOException e ->
          ApiReply.failed(RequestError.MALFORMED_REQUEST, String.valueOf(e.getMessage()));
      case null, default -> {
        LOG.warn("an API request failed", cause);
        yield ApiReply.failed(
            RequestError.INTERNAL_ERROR,
            "the daemon could not process this request; see its log",
            Fix.run("journalctl", "-u", "had"));
      }
    };
  }
}
