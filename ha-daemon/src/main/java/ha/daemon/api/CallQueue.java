package ha.daemon.api;

import ha.api.Endpoint;
import ha.daemon.call.ApiCall;
import ha.daemon.call.Lane;
import ha.model.MonoTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Calls that are to be considered: one at a time of each lane, the others wait here, where they
 * hold nothing but their own text. Callers take turns, so that whoever asks much waits for
 * themselves only.
 */
final class CallQueue {
  /** Calls of a lane that may wait; what people and programs ask at the same time is far less. */
  static final int MOST = 500;

  /** Characters of all that wait: a daemon has little memory. */
  static final long LONGEST = 8L << 20;

  /** By caller, the one first whose turn it is. */
  private final Map<Lane, SequencedMap<Asker, Deque<Queued>>> waiting = new EnumMap<>(Lane.class);

  private final Map<Lane, Running> running = new EnumMap<>(Lane.class);
  private long length;

  /**
   * One call.
   *
   * @param until when nobody waits for its answer any more
   * @param tries how often it was considered, with the present time
   */
  record Queued(long number, ApiCall call, Endpoint<?, ?> endpoint, MonoTime until, int tries) {
    Lane lane() {
      return Lane.of(endpoint);
    }

    Queued again() {
      return new Queued(number, call, endpoint, until, tries + 1);
    }
  }

  /** A call that is being considered on that ground. */
  record Running(Queued queued, Precondition ground) {}

  /** Somebody's browser is another than their shell. */
  private record Asker(String author, boolean inBrowser) {}

  private SequencedMap<Asker, Deque<Queued>> of(Lane lane) {
    return waiting.computeIfAbsent(lane, _ -> new LinkedHashMap<>());
  }

  /** Whether there was room for it. */
  boolean add(Queued queued) {
    SequencedMap<Asker, Deque<Queued>> lane = of(queued.lane());
    Asker asker = new Asker(queued.call().author(), queued.call().browser().isPresent());
    boolean many = lane.values().stream().mapToInt(Deque::size).sum() >= MOST;
    boolean tooLong = length + queued.call().body().length() > LONGEST;
    boolean first = !lane.containsKey(asker);
    boolean firstOfRoot = first && queued.call().groups().isEmpty();
    // Many calls of other users keep nobody out, and their long calls do not keep root out.
    if ((many && !first) || (tooLong && !lane.isEmpty() && !firstOfRoot)) {
      return false;
    }
    lane.computeIfAbsent(asker, _ -> new ArrayDeque<>()).add(queued);
    length += queued.call().body().length();
    return true;
  }

  /** The next to be considered; empty while another one is, or if there is none. */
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

  /** It is being considered, and nothing else of its lane is until it has ended. */
  void begun(Queued queued, Precondition ground) {
    running.put(queued.lane(), new Running(queued, ground));
  }

  /** The call that was considered; empty if that was none of these. */
  Optional<Running> ended(long number) {
    Optional<Running> ended =
        running.values().stream().filter(p -> p.queued().number() == number).findFirst();
    ended.ifPresent(p -> running.remove(p.queued().lane()));
    return ended;
  }
}
