package ha.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.device.Deadline;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Timeouts that depend on events, and not on the speed of the machine. */
public final class TestTime {
  /** Expires only in a test that fails. */
  public static final Duration LONG = Duration.ofMinutes(2);

  private TestTime() {}

  public static ConditionFactory await() {
    return Awaitility.await().atMost(LONG);
  }

  public static Deadline generous() {
    return Deadline.after(LONG);
  }

  /** Fails if the operation keeps retrying after its deadline. Each retry queries the deadline. */
  public static <T> T endingAt(Duration limit, Function<Deadline, T> operation) {
    Deadline deadline = Deadline.after(limit);
    Deadline hung = Deadline.after(LONG.dividedBy(4));
    AtomicInteger lateQueries = new AtomicInteger();
    T result =
        operation.apply(
            Deadline.of(() -> {
              lateQueries.addAndGet(deadline.passed() ? 1 : 0);
              return deadline.remainingNanos();
            }));
    assertThat(lateQueries).hasValueLessThan(20);
    assertThat(hung.passed()).as("the deadline was ignored").isFalse();
    return result;
  }

  public static Deadline expiringWhen(BooleanSupplier event) {
    return frozenWhen(event, Duration.ZERO);
  }

  /**
   * After the event, the remaining time stays at {@code left}. A device then gives up before a
   * pause of that length, but never in the middle of a request.
   */
  public static Deadline frozenWhen(BooleanSupplier event, Duration left) {
    return Deadline.of(() -> event.getAsBoolean() ? left.toNanos() : Long.MAX_VALUE).atMost(LONG);
  }
}
