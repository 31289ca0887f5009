package ha.daemon.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Looks up the groups of callers, and caches them for a short time. Thread-safe. */
public final class Callers {
  /** A remote user directory may not respond. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Duration REMEMBERED = Duration.ofSeconds(30);
  private static final int MAX_REMEMBERED = 1000;

  private record Known(CompletableFuture<List<String>> groups, long sinceNanos) {
    boolean isOld() {
      return groups.isCompletedExceptionally()
          || System.nanoTime() - sinceNanos > REMEMBERED.toNanos();
    }
  }

  private final Map<String, Known> known = new ConcurrentHashMap<>();

  /**
   * The groups to attach to the user's calls. Empty for full privileges.
   *
   * @param root true for root and for this daemon's own user
   */
  public CompletableFuture<Optional<List<String>>> groups(String user, boolean root) {
    return root
        ? CompletableFuture.completedFuture(Optional.empty())
        : groups(user).thenApply(Optional::of);
  }

  private CompletableFuture<List<String>> groups(String user) {
    if (known.size() > MAX_REMEMBERED) {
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

  /** Runs id(1), which uses all of the host's name services. */
  private static CompletableFuture<List<String>> asked(String user) {
    try {
      Process id = new ProcessBuilder("id", "-Gnz", "--", user).start();
      return id.onExit()
          .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .handle((ended, late) -> {
            if (late == null) {
              return names(ended);
            }
            id.destroyForcibly();
            throw new CompletionException(SocketUsers.directoryTimeout(TIMEOUT));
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
