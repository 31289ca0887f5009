package ha.fencing;

import ha.model.Incarnation;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Limits the rate of power-off commands for a node, to prevent endless fencing. Failed commands are
 * included, because they may have cut the power. The pause after consecutive failures grows
 * exponentially, from the first backoff to the whole window, so that a temporary device failure
 * does not exhaust the limit.
 */
final class PowerOffLimit {
  private final FencerSettings settings;
  private final Deque<MonoTime> spent = new ArrayDeque<>();
  private Optional<SentCommand> unconfirmed = Optional.empty();

  private record SentCommand(MonoTime at, Incarnation life, String result, int inARow) {}

  PowerOffLimit(FencerSettings settings) {
    this.settings = settings;
  }

  /**
   * Why the incarnation may not be powered off now; empty if it may.
   *
   * @param firstLevel true for the first level of a pass; later levels follow a failure without a
   *     pause
   */
  Optional<String> objection(Incarnation incarnation, boolean firstLevel, MonoTime now) {
    Duration window = settings.window();
    while (!spent.isEmpty() && now.since(spent.getFirst()).compareTo(window) >= 0) {
      spent.removeFirst();
    }
    if (spent.size() >= settings.offsPerWindow() && !spent.isEmpty()) {
      return Optional.of(
          "the node has been powered off too often recently"
              + next(spent.getFirst().plus(window), now));
    }
    return unconfirmed
        .filter(last ->
            firstLevel && last.life.equals(incarnation) && now.before(last.at.plus(pause(last))))
        .map(last -> last.result + next(last.at.plus(pause(last)), now));
  }

  private Duration pause(SentCommand last) {
    double first = (double) settings.firstBackOff().toMillis();
    double share = (double) Math.min(last.inARow, spent.size()) / settings.offsPerWindow();
    return Duration.ofMillis(
        (long) (first * StrictMath.pow(settings.window().toMillis() / first, share)));
  }

  private static String next(MonoTime then, MonoTime now) {
    return " (the next power-off is allowed in "
        + Math.ceilDiv(then.since(now).toMillis(), 60_000)
        + " min)";
  }

  /** Records a power-off command that may have been sent. */
  void record(Incarnation incarnation, String result, MonoTime now) {
    spent.addLast(now);
    int before = unconfirmed.map(SentCommand::inARow).orElse(0);
    unconfirmed = Optional.of(new SentCommand(now, incarnation, result, before + 1));
  }

  /** Resets the backoff after the node was confirmed off. */
  void confirmed() {
    unconfirmed = Optional.empty();
  }
}
