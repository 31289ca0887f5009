package ha.daemon.door;

import ha.api.ApiSocket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.eclipse.jetty.server.Request;

/** Who is at the other end of a connection, as the kernel and this machine's users say. */
public final class Callers {
  private static final Pattern GOOD_LOGIN = Pattern.compile("[\\p{L}\\p{N}_.@\\\\-]{1,64}");

  /** A directory of users may be far away, and not answer. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Duration REMEMBERED = Duration.ofSeconds(30);
  private static final int MOST_REMEMBERED = 1000;

  private record Known(CompletableFuture<List<String>> groups, long sinceNanos) {
    boolean isOld() {
      return System.nanoTime() - sinceNanos > REMEMBERED.toNanos();
    }
  }

  private final Map<String, Known> known = new ConcurrentHashMap<>();

  /** Who sends a request through the socket of {@code node}. */
  public CompletableFuture<Visitor> of(Request request, String node) {
    Object transport = request.getConnectionMetaData().getConnection().getEndPoint().getTransport();
    if (!(transport instanceof SocketChannel channel)) {
      throw new IllegalStateException("a caller without a socket");
    }
    try {
      String user = ApiSocket.peer(channel).user().getName();
      boolean root = ApiSocket.peerIsTrusted(channel);
      String login = Optional.ofNullable(request.getHeaders().get(ApiSocket.LOGIN)).orElse("");
      boolean other = root && GOOD_LOGIN.matcher(login).matches() && !login.equals(user);
      String author = (other ? login + "(" + user + ")" : user) + "@" + node;
      return groups(user, root).thenApply(groups -> new Visitor(author, groups, Optional.empty()));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * What a call of that user carries.
   *
   * @param root or this daemon's own user, who may do everything
   */
  public CompletableFuture<Optional<List<String>>> groups(String user, boolean root) {
    return root
        ? CompletableFuture.completedFuture(Optional.empty())
        : groups(user).thenApply(Optional::of);
  }

  private CompletableFuture<List<String>> groups(String user) {
    if (known.size() > MOST_REMEMBERED) {
      known.clear();
    }
    return known
        .compute(
            user,
            (name, before) ->
                before == null || before.isOld()
                    ? new Known(asked(name), System.nanoTime())
                    : before)
        .groups();
  }

  /** By id(1): groups come from wherever the machine looks for users. */
  private static CompletableFuture<List<String>> asked(String user) {
    try {
      Process id = new ProcessBuilder("id", "-Gnz", "--", user).start();
      return id.onExit()
          .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
          .handle((ended, late) -> {
            if (late == null) {
              return names(ended);
            }
            id.destroyForcibly();
            return List.<String>of();
          });
    } catch (IOException e) {
      return CompletableFuture.completedFuture(List.of());
    }
  }

  private static List<String> names(Process ended) {
    try {
      String text = new String(ended.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return Arrays.stream(text.split("\0")).filter(name -> !name.isEmpty()).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
