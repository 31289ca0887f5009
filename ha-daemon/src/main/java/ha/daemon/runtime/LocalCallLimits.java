package ha.daemon.runtime;

import ha.api.Endpoints;
import ha.api.RequestError;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.message.Fix;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits the calls that run outside the core, where each can start programs and hold their output
 * (S13). Each route has its own limit, so a tool that hangs blocks no other route. Thread-safe.
 */
final class LocalCallLimits {
  /** Half of a client's timeout, so that no change starts after its caller has left. */
  static final Duration MAX_WAIT = Duration.ofSeconds(30);

  static final int USUAL_LIMIT = 16;

  /** Their memory grows with the backup repository. For a manifest, restic loads its index. */
  private static final Map<String, Integer> LIMITS =
      Map.of(Endpoints.BACKUPS.path(), 1, Endpoints.BACKUP_MANIFEST.path(), 4);

  private static final ApiReply BUSY =
      ApiReply.failed(
          RequestError.DAEMON_BUSY,
          "the daemon is still working on earlier requests of this kind, and has not started this"
              + " one",
          Fix.advice("retry later"));

  private final Duration maxWait;
  private final Map<String, Semaphore> slots = new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<ApiReply>> waiting = new ConcurrentHashMap<>();

  LocalCallLimits(Duration maxWait) {
    this.maxWait = maxWait;
  }

  /** Blocks until the route has a free slot, and then runs {@code handler}. */
  ApiReply answer(ApiCall call, Supplier<ApiReply> handler) {
    if (!call.path().equals(Endpoints.BACKUPS.path())) {
      return inSlot(call, () -> {}, handler);
    }
    // The list has megabytes and is the same for everyone, so the waiting callers share one copy.
    CompletableFuture<ApiReply> own = new CompletableFuture<>();
    CompletableFuture<ApiReply> shared = waiting.putIfAbsent(call.query(), own);
    if (shared != null) {
      return shared.join();
    }
    return own.completeAsync(
            () -> inSlot(call, () -> waiting.remove(call.query()), handler), Runnable::run)
        .join();
  }

  private ApiReply inSlot(ApiCall call, Runnable afterWait, Supplier<ApiReply> handler) {
    Semaphore route =
        slots.computeIfAbsent(
            call.path(), path -> new Semaphore(LIMITS.getOrDefault(path, USUAL_LIMIT), true));
    try {
      if (!route.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
        return BUSY;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return BUSY;
    } finally {
      afterWait.run();
    }
    try {
      return handler.get();
    } finally {
      route.release();
    }
  }
}
