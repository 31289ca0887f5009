package ha.simulation.time;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** A repeatable random number generator. Each part of the simulation has its own. */
public final class Dice {
  private final SplittableRandom random;

  public Dice(long seed) {
    this(new SplittableRandom(seed));
  }

  private Dice(SplittableRandom random) {
    this.random = random;
  }

  /** A new generator that is independent of later calls to this one. */
  public Dice split() {
    return new Dice(random.split());
  }

  /** True with this probability. */
  public boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  /** From 0 to {@code bound} - 1. */
  public int below(int bound) {
    return random.nextInt(bound);
  }

  /** From {@code least} to {@code most}, both included. */
  public long between(long least, long most) {
    return least + random.nextLong(most - least + 1);
  }

  /** From {@code leastMillis} to {@code mostMillis}, in steps of a microsecond. */
  public Duration millis(long leastMillis, long mostMillis) {
    return Duration.ofNanos(between(leastMillis * 1000, mostMillis * 1000) * 1000);
  }

  public <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  public long next() {
    return random.nextLong();
  }
}
