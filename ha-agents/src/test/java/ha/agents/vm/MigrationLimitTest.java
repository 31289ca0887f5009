package ha.agents.vm;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.vm.MigrationWatch.TransferState;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A guest with 64 GiB of memory migrates over 1 GbE. */
final class MigrationLimitTest {
  private static final long MEMORY = 64L << 30;
  private static final long PER_MINUTE = 60 * (110L << 20);

  private final AtomicLong minutes = new AtomicLong();
  private final MigrationLimit limit =
      new MigrationLimit(() -> new MonoTime(0).plus(Duration.ofMinutes(minutes.get())));

  @Test
  void aTransferContinuesUntilItHasCopiedTheMemoryFiveTimes() {
    Optional<String> reason = Optional.empty();
    while (reason.isEmpty() && minutes.incrementAndGet() < 600) {
      long sent = minutes.get() * PER_MINUTE;
      reason = limit.check(new TransferState(MEMORY, MEMORY - sent % MEMORY, sent));
    }

    assertThat(minutes).hasValue(50);
    assertThat(reason.orElseThrow()).contains("changes its memory faster");
  }

  @Test
  void aSmallGuestGetsTimeToConverge() {
    minutes.set(9);

    assertThat(limit.check(new TransferState(1 << 30, 1, 9 * PER_MINUTE))).isEmpty();
  }

  @Test
  void aStalledTransferIsAborted() {
    TransferState state = new TransferState(MEMORY, 1, 1);
    minutes.set(30);
    assertThat(limit.check(state)).isEmpty();
    minutes.set(36);

    assertThat(limit.check(state)).contains("no memory was copied for 5min");
  }

  @Test
  void aHangingMigrationHasEndedBeforeItsTimeoutIsReported() throws InterruptedException {
    AtomicBoolean ended = new AtomicBoolean();

    AgentResult result =
        limit.runTransfer(() -> {
          try {
            minutes.set(11);
            new CountDownLatch(1).await();
            return AgentResult.OK;
          } finally {
            ended.set(true);
          }
        });

    assertThat(result).isInstanceOf(AgentResult.TimedOut.class);
    assertThat(ended).isTrue();
  }
}
