package ha.fencing.device;

import java.time.Duration;
import java.util.function.LongSupplier;

/** A moment on this process's monotonic clock at which an operation must have ended. */
public final class Deadline {
  private final LongSupplier nanosLeft;

  private Deadline(LongSupplier nanosLeft) {
    this.nanosLeft = nanosLeft;
  }

  /** A deadline that the caller controls, so that a test can let it pass after an event. */
  public static Deadline of(LongSupplier nanosLeft) {
    return new Deadline(nanosLeft);
  }

  /** The moment {@code duration} from now. */
  public static Deadline after(Duration duration) {
    long end = System.nanoTime() + duration.toNanos();
    return of(() -> end - System.nanoTime());
  }

  /** This deadline, or the moment {@code duration} from now if that comes first. */
  public Deadline atMost(Duration duration) {
    return atMost(after(duration));
  }

  /** The earlier one of two deadlines. */
  public Deadline atMost(Deadline other) {
    return of(() -> Math.min(remainingNanos(), other.remainingNanos()));
  }

  /** Time left; zero once it has passed. */
  public Duration remaining() {
    return Duration.ofNanos(remainingNanos());
  }

  /** Nanoseconds left; zero once it has passed. */
  public long remainingNanos() {
    return Math.max(0, nanosLeft.getAsLong());
  }

  /** Whether it has passed. */
  public boolean passed() {
    return remainingNanos() == 0;
  }

  @Override
  public String toString() {
    return remaining().toMillis() + " ms left";
  }
}
