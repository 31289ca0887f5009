package ha.daemon.runtime.host;

import ha.api.RequestError;
import ha.core.call.ApiReply;
import ha.model.Durations;
import ha.model.message.Fix;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Lets concurrent requests share one checkup, so that a hung disk or program blocks only one
 * thread.
 */
public final class SharedCheckup {
  private final Supplier<ApiReply> checkup;
  private Optional<CompletableFuture<ApiReply>> running = Optional.empty();

  public SharedCheckup(Supplier<ApiReply> checkup) {
    this.checkup = checkup;
  }

  /** Waits for the running checkup, or starts one. */
  public ApiReply answer(Duration timeout) {
    ApiReply late =
        ApiReply.failed(
            RequestError.DAEMON_TIMEOUT,
            "the checks did not finish within " + Durations.rounded(timeout),
            Fix.advice("check the node's load, and whether systemctl and its disks respond"));
    return current()
        .copy()
        .completeOnTimeout(late, timeout.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private synchronized CompletableFuture<ApiReply> current() {
    if (running.isEmpty() || running.get().isDone()) {
      running =
          Optional.of(
              CompletableFuture.supplyAsync(
                  checkup, Thread.ofPlatform().daemon().name("checkup")::start));
    }
    return running.orElseThrow();
  }
}
