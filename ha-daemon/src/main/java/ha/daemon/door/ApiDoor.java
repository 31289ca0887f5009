package ha.daemon.door;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Promise;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes calls of requests, and answers these. No thread waits, for a client or for an answer. */
public final class ApiDoor {
  private static final Logger LOG = LoggerFactory.getLogger(ApiDoor.class);

  /** The longest file of definitions fits in, written as JSON. */
  private static final int LONGEST_BODY_BYTES = 2 * YamlReader.LONGEST;

  /** Of answers that users who are not root have not taken yet; a daemon has little memory. */
  private static final long MOST_UNREAD_BYTES = 32 << 20;

  /** With the loop. */
  public static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Function<ApiCall, CompletableFuture<ApiReply>> loop;
  private final Duration patience;
  private final Executor threads;

  /** Root has room of its own: nobody else keeps it waiting by sending slowly. */
  private final RequestMemory rootsRoom = new RequestMemory(LONGEST_BODY_BYTES);

  private final RequestMemory othersRoom = new RequestMemory(LONGEST_BODY_BYTES);
  private final AtomicLong unreadBytes = new AtomicLong();

  /** Before {@code loop}, which answers a call. */
  public ApiDoor(
      Function<ApiCall, CompletableFuture<ApiReply>> loop, Duration patience, Executor threads) {
    this.loop = loop;
    this.patience = patience;
    this.threads = threads;
  }

  /** Answers a request of that caller. */
  public void take(
      Request request, CompletableFuture<Visitor> caller, Response response, Callback callback) {
    int most = most(request);
    long length = length(request, most);
    if (length > most) {
      // A client that is still writing would not read why it was refused.
      ApiReply refusal = failed(unreadable(most));
      Content.Source.consumeAll(request, Callback.from(() -> send(refusal, response, callback)));
      return;
    }
    var _ =
        caller.whenComplete((who, failure) -> {
          if (failure == null) {
            take(request, (int) length, who, response, callback);
          } else {
            send(failed(failure), response, callback);
          }
        });
  }

  private void take(
      Request request, int length, Visitor who, Response response, Callback callback) {
    boolean root = who.groups().isEmpty();
    RequestMemory room = root ? rootsRoom : othersRoom;
    // Until there is room, what it sends stays with the kernel.
    room.enter(
        length,
        () -> {
          var _ =
              body(request, length)
                  .thenComposeAsync(body -> ask(call(request, body, who)), threads)
                  .whenCompleteAsync(
                      (reply, failure) -> {
                        room.leave(length);
                        if (failure != null || root) {
                          send(failure == null ? reply : failed(failure), response, callback);
                        } else {
                          sendIfRoom(reply, response, callback);
                        }
                      },
                      threads);
        });
  }

  private void sendIfRoom(ApiReply reply, Response response, Callback callback) {
    int bytes = reply.body().length();
    if (bytes > RequestMemory.NOTHING_BYTES && unreadBytes.get() > MOST_UNREAD_BYTES) {
      String message = "too many long answers wait for their readers";
      send(ApiReply.failed(ApiError.Kind.TIMED_OUT, message, "try again"), response, callback);
    } else {
      unreadBytes.addAndGet(bytes);
      send(reply, response, Callback.from(callback, () -> unreadBytes.addAndGet(-bytes)));
    }
  }

  /** A viewer's call goes over the cluster's links to the leader, and needs no more than a line. */
  private static int most(Request request) {
    return Endpoints.isForViewers(request.getMethod(), Request.getPathInContext(request))
        ? RequestMemory.NOTHING_BYTES
        : LONGEST_BODY_BYTES;
  }

  /** The most that it brings; HTTP/2 need not say that it brings anything. */
  private static long length(Request request, int most) {
    boolean mayBring =
        request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING)
            || (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2
                && HttpMethod.POST.is(request.getMethod()));
    return request.getLength() >= 0 ? request.getLength() : mayBring ? most : 0;
  }

  /** What a request brings; fails if that is more. */
  static CompletableFuture<byte[]> body(Request request, int mostBytes) {
    CompletableFuture<byte[]> body = new CompletableFuture<>();
    Content.Source.asByteArrayAsync(
        request, Math.max(1, mostBytes), Promise.Invocable.toPromise(body));
    return body.exceptionallyCompose(e -> CompletableFuture.failedFuture(unreadable(mostBytes)));
  }

  private static IOException unreadable(int mostBytes) {
    return new IOException("the request breaks off, or is longer than " + mostBytes + " bytes");
  }

  /** Writes an answer, and ends the response. */
  static void send(ApiReply reply, Response response, Callback callback) {
    byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
    response.setStatus(reply.status());
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, body.length);
    response.write(true, ByteBuffer.wrap(body), callback);
  }

  private static ApiCall call(Request request, byte[] body, Visitor caller) {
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
        .orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((reply, failure) -> {
          if (failure != null) {
            answer.cancel(false);
          }
        });
  }

  /** What is answered where there is no answer. */
  public static ApiReply failed(Throwable failure) {
    Throwable cause = failure instanceof CompletionException e ? e.getCause() : failure;
    return switch (cause) {
      case TimeoutException ignored ->
          ApiReply.failed(
              ApiError.Kind.TIMED_OUT, "the daemon did not answer in time", "hactl status");
      case IOException e ->
          ApiReply.failed(ApiError.Kind.USAGE, String.valueOf(e.getMessage()), "");
      case null, default -> {
        LOG.warn("a call of the API failed", cause);
        yield ApiReply.failed(ApiError.Kind.INTERNAL, "the daemon failed on this; see its log", "");
      }
    };
  }
}
