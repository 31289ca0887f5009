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
 * The requests that one fence serves. The fence uses their latest deadline and shortest delay, and
 * mode OFF overrides REBOOT.
 */
final class MergedRequests {
  private final Set<Long> all = new TreeSet<>();

  /**
   * Withdrawn requests that still receive the outcome, because they were withdrawn too late or no
   * other request remained.
   */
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

  /** Removes a request, so that it does not receive this fence's outcome. */
  void remove(long number) {
    all.remove(number);
  }

  /** Marks a request as withdrawn. The node has returned as incarnation {@code back}. */
  void withdraw(long number, Incarnation back) {
    withdrawn.add(number);
    heard = back.newerThan(heard) ? back : heard;
  }

  void withdrawAll() {
    withdrawn.addAll(all);
  }

  /** Overrules the fence, even if some requests are still active. */
  void stop(Ending ending, String why) {
    stop = Optional.of(ending);
    whyStopped = why;
  }

  /** Why the fence must stop; empty if it may continue. */
  Optional<Ending> stop() {
    boolean nobody = withdrawn.containsAll(all);
    return stop.or(() -> nobody ? Optional.of(Ending.CANCELLED) : Optional.empty());
  }

  boolean areStopped() {
    return stop().isPresent();
  }

  /** Whether the fence was replaced or aborted. It then skips any remaining power-on. */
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

  boolean takeTurns() {
    return turns.length().isPositive();
  }

  boolean hasOneRound() {
    return turns.oneRound();
  }

  MonoTime delayEnd() {
    return delayEnd;
  }

  /** The first time at or after {@code earliest} at which this node may send a power-off. */
  MonoTime inTurn(MonoTime earliest) {
    return earliest.plus(turns.until(earliest.since(began)));
  }

  /** The latest incarnation with which the node has returned during this fence. */
  Incarnation returnedIncarnation() {
    return heard;
  }
}
