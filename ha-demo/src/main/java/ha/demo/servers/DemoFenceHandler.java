package ha.demo.servers;

import ha.api.ApiClient;
import ha.api.Endpoints;
import ha.api.FencePeerAnswer;
import ha.api.FencePeerAnswer.Word;
import ha.api.FencePeerRequest;
import ha.model.NodeName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * DRBD's fence-peer handler. It sends the same requests as {@code had-fence-peer}, which cannot be
 * used here because it calls the host's own {@code drbdadm}.
 *
 * @param socket the API socket of the daemon on the handler's server
 */
record DemoFenceHandler(Path socket, NodeName peer) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(200);

  /** True when the peer can no longer write. False as soon as the answer is no longer needed. */
  boolean awaitPermission(String resource, BooleanSupplier needed) throws InterruptedException {
    long began = System.nanoTime();
    Optional<Long> epoch = Optional.empty();
    while (needed.getAsBoolean()) {
      Optional<Duration> asking = Optional.of(Duration.ofNanos(System.nanoTime() - began));
      Optional<FencePeerAnswer> answer =
          new ApiClient(socket, TIMEOUT)
              .call(
                  Endpoints.FENCE_PEER,
                  new FencePeerRequest(Optional.of(resource), peer, epoch, asking))
              .done();
      if (answer.isPresent()) {
        if (answer.get().word() != Word.WAIT) {
          return true;
        }
        epoch = Optional.of(answer.get().epoch());
      }
      Thread.sleep(POLL);
    }
    return false;
  }
}
