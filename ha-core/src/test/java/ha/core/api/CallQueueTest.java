package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.core.call.ApiCall;
import ha.core.call.Lane;
import ha.model.MonoTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A caller with many requests does not delay other callers. */
final class CallQueueTest {
  private final CallQueue queue = new CallQueue();

  private boolean add(String author) {
    ApiCall call = new ApiCall("GET", Endpoints.STATUS.path(), "", "", author);
    return queue.add(new CallQueue.Queued(0, call, Endpoints.STATUS, new MonoTime(0), 1));
  }

  @Test
  void callersTakeTurnsAlsoWhenOneHasFilledTheQueue() {
    for (int i = 0; i < CallQueue.MAX_WAITING; i++) {
      assertThat(add("carl@alice")).isTrue();
    }
    assertThat(add("carl@alice")).isFalse();
    assertThat(add("root@alice")).isTrue();

    assertThat(Stream.generate(() -> queue.next(Lane.SHORT).orElseThrow()).limit(3))
        .map(turn -> turn.call().author())
        .containsExactly("carl@alice", "root@alice", "carl@alice");
  }
}
