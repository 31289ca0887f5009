package ha.core.api;

import ha.api.Endpoint;
import ha.core.call.ApiCall;
import ha.core.call.Lane;
import ha.model.MonoTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The calls that wait for evaluation. Each lane runs one call at a time, and a waiting call keeps
 * only its text in memory. Callers are served round robin, so a busy caller delays only itself.
 */
final class CallQueue {
  /** The maximum number of waiting calls per lane, far above normal use. */
  static final int MAX_WAITING = 500;

  /** The maximum total length of waiting calls in characters, because the heap is small. */
  static final long LONGEST = 8L << 20;

  /** The queue of each caller, in round-robin order. */
  private final Map<Lane, SequencedMap<Asker, Deque<Queued>>> waiting = new EnumMap<>(Lane.class);

  private final Map<Lane, Running> running = new EnumMap<>(Lane.class);
  private long length;

  /**
   * A queued call.
   *
   * @param until the time at which the caller times out
   * @param tries the number of evaluations, including this one
   */
  record Queued(
      long number,
      ApiCall call,
      Endpoint<?, ?> endpoint,
      MonoTime until,
      int tries,
      boolean powerChecked) {
    Queued(long number, ApiCall call, Endpoint<?, ?> endpoint, MonoTime until, int tries) {
      this(number, call, endpoint, until, tries, false);
    }

    Lane lane() {
      return Routes.of(endpoint).lane;
    }

    Queued again() {
      return new Queued(number, call, endpoint, until, tries + 1, powerChecked);
    }

    Queued afterPowerCheck() {
      return new Queued(number, call, endpoint, until, tries, true);
    }
  }

  /** A call being evaluated, with the state that it is evaluated against. */
  record Running(Queued queued, Precondition ground) {}

  /** A user's browser and shell are separate callers. */
  private record Asker(String author, boolean inBrowser) {}

  private SequencedMap<Asker, Deque<Queued>> of(Lane lane) {
    return waiting.computeIfAbsent(lane, _ -> new LinkedHashMap<>());
  }

  /** Returns false if the queue is full. */
  boolean add(Queued queued) {
    SequencedMap<Asker, Deque<Queued>> lane = of(queued.lane());
    Asker asker = new Asker(queued.call().author(), queued.call().browser().isPresent());
    boolean many = lane.values().stream().mapToInt(Deque::size).sum() >= MAX_WAITING;
    boolean tooLong = length + queued.call().body().length() > LONGEST;
    boolean first = !lane.containsKey(asker);
    boolean firstOfRoot = first && queued.call().groups().isEmpty();
    // Other users cannot lock out anyone with many calls, or root with large calls.
    if ((many && !first) || (tooLong && !lane.isEmpty() && !firstOfRoot)) {
      return false;
    }
    lane.computeIfAbsent(asker, _ -> new ArrayDeque<>()).add(queued);
    length += queued.call().body().length();
    return true;
  }

  /** The next call to evaluate. Empty if the lane is busy or has no calls. */
  Optional<Queued> next(Lane lane) {
    if (running.containsKey(lane) || of(lane).isEmpty()) {
      return Optional.empty();
    }
    Map.Entry<Asker, Deque<Queued>> first = of(lane).pollFirstEntry();
    Queued queued = first.getValue().remove();
    if (!first.getValue().isEmpty()) {
      of(lane).putLast(first.getKey(), first.getValue());
    }
    length -= queued.call().body().length();
    return Optional.of(queued);
  }

  /** Marks the call's lane as busy until {@link #ended}. */
  void begun(Queued queued, Precondition precondition) {
    running.put(queued.lane(), new Running(queued, precondition));
  }

  /** Frees the lane of a running call and returns that call. Empty for an unknown number. */
  Optional<Running> ended(long number) {
    Optional<Running> ended =
        running.values().stream().filter(p -> p.queued().number() == number).findFirst();
    ended.ifPresent(p -> running.remove(p.queued().lane()));
    return ended;
  }
}
