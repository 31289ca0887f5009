package ha.simulation.world;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.FencePeerAnswer;
import ha.api.FencePeerRequest;
import ha.api.RequestError;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.json.Json;
import ha.simulation.time.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One run of {@code packaging/drbd/had-fence-peer}. It outlives a daemon, but not the power. */
final class FencePeerScript {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration RETRY = Duration.ofMillis(500);
  private static final Duration POLL = Duration.ofMillis(20);

  private final Timeline timeline;
  private final ReplicaServer server;
  private final Consumer<Boolean> exit;
  private final long power;
  private final Duration began;
  private Optional<Long> epoch = Optional.empty();

  FencePeerScript(Timeline timeline, ReplicaServer server, Consumer<Boolean> exit) {
    this.timeline = timeline;
    this.server = server;
    this.exit = exit;
    this.power = server.machine().powerNumber();
    this.began = timeline.now();
  }

  void start(Duration delay) {
    after(delay, this::ask);
  }

  private void ask() {
    Optional<SimulatedDaemon> daemon = server.machine().daemon();
    if (daemon.isEmpty()) {
      retry(RETRY);
      return;
    }
    FencePeerRequest request =
        new FencePeerRequest(
            Optional.of(server.tools().volume().name().value()),
            server.peer(),
            epoch,
            Optional.of(Duration.ofSeconds(timeline.now().minus(began).toSeconds())));
    List<ApiReply> reply = new ArrayList<>();
    daemon
        .get()
        .call(
            ApiCall.to(Endpoints.FENCE_PEER, Json.text(request), "root@" + server.machine()),
            reply::add);
    await(daemon.get(), reply, REQUEST_TIMEOUT);
  }

  private void await(SimulatedDaemon daemon, List<ApiReply> reply, Duration left) {
    if (reply.isEmpty() && !daemon.isDead() && left.isPositive()) {
      after(POLL, () -> await(daemon, reply, left.minus(POLL)));
    } else if (reply.stream().anyMatch(this::cancelsPromotion)) {
      server.machine().note("fence-peer: the promotion is canceled");
      after(POLL, () -> exit.accept(false));
    } else if (reply.isEmpty() || !reply.getFirst().succeeded()) {
      retry(RETRY);
    } else {
      answered(reply.getFirst().read(FencePeerAnswer.class));
    }
  }

  private boolean cancelsPromotion(ApiReply reply) {
    return !reply.succeeded()
        && reply.read(ApiError.class).is(RequestError.MIGRATION_LINK_LOST)
        && !server.replica().isPrimary();
  }

  private void answered(FencePeerAnswer answer) {
    if (answer.word() != FencePeerAnswer.Word.WAIT) {
      server.machine().note("fence-peer: " + answer.text());
      after(POLL, () -> exit.accept(true));
    } else if (epoch.isEmpty()) {
      epoch = Optional.of(answer.epoch());
      retry(POLL);
    } else {
      retry(RETRY);
    }
  }

  private void retry(Duration delay) {
    after(
        delay,
        () -> {
          if (server.replica().isConnected()
              || timeline.now().minus(began).compareTo(TIMEOUT) >= 0) {
            exit.accept(false);
          } else {
            ask();
          }
        });
  }

  private void after(Duration delay, Runnable next) {
    timeline.after(
        delay,
        () -> {
          if (server.machine().powerNumber() != power) {
            return;
          }
          if (server.isRunning()) {
            next.run();
          } else {
            after(RETRY, next);
          }
        });
  }
}
