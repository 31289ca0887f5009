package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A request was forwarded to the leader, and the leader's term ends. */
final class OpenCallsTest {
  private static final NodeName LEADER = new NodeName("alice");
  private static final MonoTime START = new MonoTime(0).plus(Duration.ofHours(1));

  private final OpenCalls calls = new OpenCalls();
  private final List<CoreEffect> out = new ArrayList<>();

  private void forwardAndLoseTheLeader(Endpoint<?, ?> endpoint) {
    calls.tick(START, out);
    calls.forward(
        new CoreEffect.ForwardCall(LEADER, 1, ApiCall.to(endpoint, "", "root@bob"), Term.NONE),
        true,
        START,
        out);
    out.clear();
    calls.leaderChanged(Optional.empty(), out);
  }

  private List<Integer> statuses() {
    return out.stream().map(e -> ((CoreEffect.Answer) e).reply().status()).toList();
  }

  /** A shorter lease, for example, ends the term in which it is committed. */
  @Test
  void aChangeThatEndsTheTermIsStillAcknowledged() {
    forwardAndLoseTheLeader(Endpoints.APPLY);
    calls.answered(new CoreEvent.CallAnswered(LEADER, 1, ApiReply.ok(LEADER)), out);
    calls.tick(START.plus(Duration.ofMinutes(1)), out);
    assertThat(statuses()).containsExactly(200);
  }

  @Test
  void aChangeFailsSoonIfTheLeaderIsGone() {
    forwardAndLoseTheLeader(Endpoints.APPLY);
    calls.tick(START.plus(Duration.ofSeconds(2)), out);
    assertThat(statuses()).containsExactly(503);
  }

  /** DRBD holds the writes back until its handler has asked the new leader. */
  @Test
  void theFenceHandlerCanRetryImmediately() {
    forwardAndLoseTheLeader(Endpoints.FENCE_PEER);
    assertThat(statuses()).containsExactly(503);
  }

  @Test
  void aQueryFailsImmediately() {
    forwardAndLoseTheLeader(Endpoints.STATUS);
    assertThat(statuses()).containsExactly(503);
  }
}
