package ha.fencing;

import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceOutcome.OnPhase;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The deterministic state machine for all fencing. It decides which command goes to which device,
 * and when. It uses no clock, thread or device: the caller passes events and executes the returned
 * effects in order. Not thread-safe.
 *
 * <p>Only one request per node is executed at a time. A request for the incarnation that is already
 * being fenced is merged with the running one, and a request for a later incarnation replaces it. A
 * request for an earlier incarnation is refused while a later one is being fenced, and after a
 * later one was confirmed off.
 */
public final class FenceMachine {
  private final FencerSettings settings;
  private final Map<NodeName, Node> nodes = new HashMap<>();

  /** The unfinished fences, oldest first. */
  private final List<Fence> fences = new ArrayList<>();

  private final List<FenceEffect> effects = new ArrayList<>();
  private Optional<MonoTime> alarm = Optional.empty();
  private long calls;

  /** The state of a node that is kept between fences. */
  private static final class Node {
    final PowerOffLimit budget;
    Incarnation confirmedOff = Incarnation.UNKNOWN;
    Optional<Fence> latest = Optional.empty();

    Node(PowerOffLimit budget) {
      this.budget = budget;
    }
  }

  public FenceMachine(FencerSettings settings) {
    this.settings = settings;
  }

  /** Whether the request can still be withdrawn without side effects. */
  public boolean canWithdraw(long request) {
    return fences.stream().anyMatch(fence -> fence.canWithdraw(request));
  }

  /** Processes an event and returns the effects to execute. */
  public List<FenceEffect> step(FenceEvent event, MonoTime now) {
    effects.clear();
    if (event instanceof FenceEvent.Requested requested) {
      request(requested, now);
    }
    if (event instanceof FenceEvent.AboutToPowerOff(long call)
        && fences.stream().noneMatch(fence -> fence.isWaitingFor(call))) {
      effects.add(new FenceEffect.PowerOffDecision(call, false));
    }
    fences.forEach(fence -> fence.step(event, now));
    fences.removeIf(Fence::isFinished);
    wake(now);
    return List.copyOf(effects);
  }

  private void request(FenceEvent.Requested requested, MonoTime now) {
    FenceRequest request = requested.request();
    Node node =
        nodes.computeIfAbsent(request.node(), name -> new Node(new PowerOffLimit(settings)));
    node.latest
        .filter(Fence::isConfirmed)
        .ifPresent(fence -> node.confirmedOff = fence.incarnation());
    Optional<Fence> latest = node.latest.filter(fence -> !fence.isFinished());
    Incarnation newest =
        latest.filter(fence -> !fence.isOnOnly()).map(Fence::incarnation).orElse(node.confirmedOff);
    if (newest.newerThan(request.incarnation())) {
      refuse(requested, newest);
      return;
    }
    if (latest.isPresent() && latest.get().tryMerge(requested, now)) {
      return;
    }
    latest.ifPresent(Fence::supersede);
    Fence fence =
        new Fence(requested, settings, node.budget, latest, () -> ++calls, effects::add, now);
    node.latest = Optional.of(fence);
    fences.add(fence);
  }

  private void refuse(FenceEvent.Requested requested, Incarnation newest) {
    FenceRequest request = requested.request();
    FenceOutcome outcome =
        new FenceOutcome(
            request.node(),
            request.incarnation(),
            request.mode(),
            Ending.STALE,
            List.of(),
            OnPhase.NOT_ASKED,
            List.of(),
            Duration.ZERO,
            request.target()
                + " was not fenced: its daemon has restarted, and the newer incarnation "
                + newest
                + " is already known",
            Optional.empty());
    effects.add(new FenceEffect.Finished(List.of(requested.number()), outcome));
  }

  /** Schedules a wakeup for the next due action, unless it is already scheduled. */
  private void wake(MonoTime now) {
    Optional<MonoTime> next =
        fences.stream().flatMap(Fence::wakeupTimes).filter(now::before).min(MonoTime::compareTo);
    if (next.isPresent() && !next.equals(alarm.filter(now::before))) {
      alarm = next;
      effects.add(new FenceEffect.WakeAt(next.get()));
    }
  }
}
