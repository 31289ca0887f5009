package ha.agents.drbd;

import static ha.model.volume.ReplicationHold.Cause.LARGE_PACKETS_DROPPED;
import static ha.model.volume.ReplicationHold.Cause.REPEATED_STALLS;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.drbd.ReconnectionPolicy.LinkFacts;
import ha.agents.drbd.ReconnectionPolicy.PeerNode;
import ha.model.MonoTime;
import ha.model.volume.ReplicationHold.Cause;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReconnectionPolicyTest {
  private MonoTime now = new MonoTime(0);
  private final ReconnectionPolicy policy = new ReconnectionPolicy(now);
  private boolean standAlone;
  private boolean primary = true;
  private boolean separable = true;
  private boolean suspended;
  private PeerNode peer = PeerNode.ONLINE;
  private boolean narrow;
  private boolean moveWanted;

  /** Runs a monitor after this time, and executes its decision. */
  private Optional<Cause> after(int seconds) {
    now = now.plus(Duration.ofSeconds(seconds));
    var facts = new LinkFacts(standAlone, primary, separable, suspended, peer, narrow, moveWanted);
    Optional<Cause> hold = policy.decide(facts, now);
    standAlone = hold.isPresent();
    return hold;
  }

  private void lose(String state, int connectedSeconds) {
    policy.observe("Connected", now);
    now = now.plus(Duration.ofSeconds(connectedSeconds));
    policy.observe(state, now);
    policy.observe("Connecting", now);
  }

  private int heldSecondsAfter(String state, int connectedSeconds) {
    lose(state, connectedSeconds);
    int seconds = 0;
    while (after(seconds == 0 ? 0 : 1).isPresent()) {
      seconds++;
    }
    return seconds;
  }

  private List<Integer> waits(int losses, String state, int connectedSeconds) {
    return Stream.generate(() -> heldSecondsAfter(state, connectedSeconds)).limit(losses).toList();
  }

  private void beginTimedHold() {
    lose("Timeout", 9);
    lose("Timeout", 9);
    assertThat(after(0)).contains(REPEATED_STALLS);
    assertThat(after(1)).contains(REPEATED_STALLS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Timeout", "NetworkFailure", "BrokenPipe"})
  void aStallWaitsForTheProbe(String state) {
    narrow = true;
    assertThat(after(60)).as("a failing probe alone delays no write").isEmpty();
    lose(state, 9);
    assertThat(after(0)).contains(LARGE_PACKETS_DROPPED);
    assertThat(after(86_400)).contains(LARGE_PACKETS_DROPPED);
    assertThat(policy.isHolding()).isTrue();
    narrow = false;
    assertThat(after(1)).isEmpty();
    assertThat(policy.isHolding()).isFalse();
  }

  /** With MSS clamping, the probe never passes, and a loss has another cause. */
  @ParameterizedTest
  @ValueSource(strings = {"Timeout", "NetworkFailure"})
  void aConnectionThatHadLastedIsRetriedOnceWithoutTheProbe(String state) {
    narrow = true;
    lose(state, 3600);
    assertThat(after(0)).contains(LARGE_PACKETS_DROPPED);
    assertThat(after(599)).contains(LARGE_PACKETS_DROPPED);
    assertThat(after(1)).isEmpty();

    lose(state, 9);
    assertThat(after(0)).contains(LARGE_PACKETS_DROPPED);
    assertThat(after(86_400)).contains(LARGE_PACKETS_DROPPED);
  }

  @Test
  void theWaitGrowsUntilAConnectionHasLasted() {
    assertThat(waits(5, "Timeout", 9)).containsExactly(0, 30, 120, 300, 300);
    assertThat(waits(2, "Timeout", 600)).containsExactly(0, 0);
    assertThat(waits(1, "Timeout", 599)).containsExactly(30);
  }

  @Test
  void onlyAFlappingCableWaits() {
    assertThat(waits(4, "NetworkFailure", 30)).containsOnly(0);
    assertThat(waits(4, "TearDown", 1)).containsOnly(0);
    assertThat(waits(3, "NetworkFailure", 5)).containsExactly(0, 30, 120);
  }

  @Test
  void failedAttemptsToConnectAreNoStalls() {
    lose("NetworkFailure", 60);
    for (int attempt = 0; attempt < 5; attempt++) {
      policy.observe("NetworkFailure", now);
      policy.observe("Connecting", now);
    }
    assertThat(after(0)).isEmpty();
  }

  @Test
  void aReplicaThatNeedsItsPeerIsNeverHeld() {
    narrow = true;
    lose("Timeout", 9);
    after(0);
    after(1);
    separable = false;
    assertThat(after(1)).isEmpty();
    assertThat(waits(3, "Timeout", 9)).containsOnly(0);
  }

  @Test
  void aDemotionEndsTheWaitButNotTheProbe() {
    beginTimedHold();
    primary = false;
    assertThat(after(1)).isEmpty();
    narrow = true;
    lose("Timeout", 9);
    assertThat(after(0)).contains(LARGE_PACKETS_DROPPED);
  }

  @Test
  void aPeerThatRebootsDoesNotWait() {
    beginTimedHold();
    peer = PeerNode.OFFLINE;
    assertThat(after(1)).isEmpty();
  }

  @Test
  void aWantedMoveGetsOneEarlyAttempt() {
    beginTimedHold();
    moveWanted = true;
    assertThat(after(1)).isEmpty();
    assertThat(waits(1, "Timeout", 9)).containsExactly(120);
  }

  @Test
  void aManualConnectionIsKept() {
    narrow = true;
    lose("Timeout", 9);
    after(0);
    after(1);
    standAlone = false;
    assertThat(after(1)).isEmpty();
    assertThat(after(10)).isEmpty();
  }

  @Test
  void aHoldThatFreezesTheWritesEnds() {
    suspended = true;
    beginTimedHold();
    assertThat(after(15)).isPresent();
    assertThat(after(1)).isEmpty();
  }

  @Test
  void withoutALeaderAHoldNeitherBeginsNorEnds() {
    peer = PeerNode.UNKNOWN;
    assertThat(waits(2, "Timeout", 9)).containsOnly(0);
    peer = PeerNode.ONLINE;
    beginTimedHold();
    peer = PeerNode.UNKNOWN;
    assertThat(after(3600)).isPresent();
    peer = PeerNode.ONLINE;
    assertThat(after(1)).isEmpty();
  }
}
