package ha.fencing;

import ha.fencing.FenceOutcome.Ending;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.Turns;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The requests that one fence serves, whether anybody still wants it, and what they agreed on: the
 * latest deadline, the shortest delay, and OFF rather than REBOOT.
 */
final class MergedRequests {
  private final Set<Long> all = new TreeSet<>();

  /** Who withdrew too late, or last of all: they wait for what comes of it. */
  private final Set<Long> withdrawn = new TreeSet<>();

  private final MonoTime began;
  private FenceMode mode;
  private MonoTime deadline;
  private MonoTime delayEnd;
  private Turns turns;
  private Incarnation heard = Incarnation.UNKNOWN;
  private Optional<Ending> stop = Optional.empty();
  private String whyStopped = "";

  MergedRequests(FenceEvent.Requested first, MonoTime now) {
    FenceRequest request = first.request();
    all.add(first.number());
    began = now;
    mode = request.mode();
    deadline = now.plus(request.timeout());
    delayEnd = now.plus(request.delay());
    turns = request.turns();
  }

  void add(FenceEvent.Requested other, MonoTime now) {
    FenceRequest request = other.request();
    all.add(other.number());
    mode = request.mode() == FenceMode.OFF ? FenceMode.OFF : mode;
    deadline = deadline.max(now.plus(request.timeout()));
    delayEnd = delayEnd.min(now.plus(request.delay()));
    turns = request.turns().equals(Turns.ANY_TIME) ? Turns.ANY_TIME : turns;
  }

  /** Takes one out as if it had never been. */
  void remove(long number) {
    all.remove(number);
  }

  /**
   * @param back the life of the node that is heard now
   */
  void withdraw(long number, Incarnation back) {
    withdrawn.add(number);
    heard = back.newerThan(heard) ? back : heard;
  }

  void withdrawAll() {
    withdrawn.addAll(all);
  }

  /** Ends the fence, whoever wants it. */
  void stop(Ending ending, String why) {
    stop = Optional.of(ending);
    whyStopped = why;
  }

  /** Why nobody wants the fence to go on; empty if somebody does. */
  Optional<Ending> stop() {
    boolean nobody = withdrawn.containsAll(all);
    return stop.or(() -> nobody ? Optional.of(Ending.CANCELLED) : Optional.empty());
  }

  boolean areStopped() {
    return stop().isPresent();
  }

  /** Whether it ends even where something is left to be switched on. */
  boolean areOverruled() {
    return stop.isPresent();
  }

  String whyStopped() {
    return whyStopped;
  }

  /** A node that came back during its fence is powered on again, whatever the mode was. */
  void settleMode() {
    boolean back = withdrawn.containsAll(all) && !heard.equals(Incarnation.UNKNOWN);
    mode = back ? FenceMode.REBOOT : mode;
  }

  boolean have(long number) {
    return all.contains(number);
  }

  boolean want(long number) {
    return have(number) && !withdrawn.contains(number);
  }

  List<Long> numbers() {
    return List.copyOf(all);
  }

  FenceMode mode() {
    return mode;
  }

  MonoTime deadline() {
    return deadline;
  }

  Duration grace() {
    return turns.grace();
  }

  MonoTime delayEnd() {
    return delayEnd;
  }

  /** The first moment from {@code earliest} on at which a device may be told that was silent. */
  MonoTime inTurn(MonoTime earliest) {
    return earliest.plus(turns.until(earliest.since(began)));
  }

  /** The newest life of the node that was heard while a device was at work on an earlier one. */
  Incarnation heard() {
    return heard;
  }
}
