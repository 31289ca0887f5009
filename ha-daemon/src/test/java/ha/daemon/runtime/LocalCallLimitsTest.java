package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LocalCallLimitsTest {
  private record RunNumber(int number) {}

  private final AtomicInteger started = new AtomicInteger();
  private final Semaphore mayEnd = new Semaphore(0);
  private LocalCallLimits limits = new LocalCallLimits(Duration.ofMinutes(5));

  @AfterEach
  void endHandlers() {
    mayEnd.release(1000);
  }

  private static ApiCall call(Endpoint<?, ?> endpoint) {
    return ApiCall.to(endpoint, "", "root@alice");
  }

  private ApiReply handler() {
    int number = started.incrementAndGet();
    mayEnd.acquireUninterruptibly();
    return ApiReply.ok(new RunNumber(number));
  }

  /** Returns when each call waits, for a slot or in its handler. */
  private List<Future<ApiReply>> ask(Endpoint<?, ?> endpoint, int count) {
    List<Future<ApiReply>> replies = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      var reply = new FutureTask<>(() -> limits.answer(call(endpoint), this::handler));
      Thread thread = Thread.ofPlatform().daemon().start(reply);
      await()
          .pollInterval(Duration.ofMillis(5))
          .atMost(Duration.ofMinutes(1))
          .until(() -> thread.getState().name().endsWith("WAITING"));
      replies.add(reply);
    }
    return replies;
  }

  @Test
  void furtherCallsOfARouteWaitAndDelayNoOtherRoute() throws Exception {
    List<Future<ApiReply>> replies = ask(Endpoints.NODE_STORAGE, 20);
    assertThat(started).hasValue(LocalCallLimits.USUAL_LIMIT);
    ApiReply other = ApiReply.ok(new RunNumber(0));
    assertThat(limits.answer(call(Endpoints.NODE_FACTS), () -> other)).isSameAs(other);

    mayEnd.release(20);
    for (Future<ApiReply> reply : replies) {
      assertThat(reply.get().succeeded()).isTrue();
    }
    assertThat(started).hasValue(20);
  }

  @Test
  void callersShareTheNextListOfBackupsButNotTheRunningOne() throws Exception {
    Future<ApiReply> first = ask(Endpoints.BACKUPS, 1).getFirst();
    List<Future<ApiReply>> later = ask(Endpoints.BACKUPS, 11);
    assertThat(started).hasValue(1);

    mayEnd.release(12);
    assertThat(first.get()).isEqualTo(ApiReply.ok(new RunNumber(1)));
    for (Future<ApiReply> reply : later) {
      assertThat(reply.get()).isEqualTo(ApiReply.ok(new RunNumber(2)));
    }
  }

  @Test
  void aCallThatGetsNoSlotInTimeNeverRuns() {
    limits = new LocalCallLimits(Duration.ZERO);
    ask(Endpoints.BACKUPS, 1);

    assertThat(limits.answer(call(Endpoints.BACKUPS), this::handler).body())
        .contains("daemon-busy");
    assertThat(started).hasValue(1);
  }

  @Test
  void aFailedHandlerFreesItsSlot() {
    assertThatThrownBy(() ->
            limits.answer(
                call(Endpoints.BACKUPS),
                () -> {
                  throw new IllegalStateException("a bug");
                }))
        .hasMessageContaining("a bug");

    mayEnd.release();
    assertThat(limits.answer(call(Endpoints.BACKUPS), this::handler).succeeded()).isTrue();
  }
}
