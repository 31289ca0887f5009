package ha.daemon.controller.member;

import ha.daemon.controller.event.CoreEffect;
import ha.daemon.controller.event.Step;
import ha.model.MonoTime;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A node that is to leave, and on which a stop failed for good, may wait for ever: nobody is left
 * that could fence it, or nobody can. So may one in maintenance that nobody leads. Then its daemon
 * ends without goodbye. That gives nothing away: the others have to make sure of this life before
 * they take over what it may still run (S2, S6).
 */
public final class UncleanExit {
  /** Where nobody else decides: what can be stopped here is stopped by then. */
  private static final Duration ALONE = Duration.ofMinutes(2);

  /** Where somebody leads who may be waiting for another node, or fencing this one. */
  private static final Duration LED = Duration.ofMinutes(10);

  private Optional<MonoTime> since = Optional.empty();
  private boolean over;

  /**
   * Asked while the node is leaving.
   *
   * @param stuck what runs here, or may yet, and is not stopped any more, unless something is under
   *     way
   * @param ledByOthers the leader is another node, or there are others to lead
   */
  public void consider(
      LocalNode local, SortedSet<ResourceId> stuck, boolean ledByOthers, Step step) {
    if (over || !local.isIdle() || stuck.isEmpty()) {
      since = Optional.empty();
      return;
    }
    if (since.isEmpty()) {
      since = Optional.of(step.mono());
      step.say(
          "this node cannot leave the cluster yet: "
              + stuck
              + " cannot be stopped, is in maintenance mode, or may still be migrating to this"
              + " node. Unless that changes, this daemon exits without a clean shutdown in "
              + (ledByOthers ? LED : ALONE).toMinutes()
              + " min");
    }
    Duration patience = ledByOthers ? LED : ALONE;
    if (step.mono().since(since.get()).compareTo(patience) >= 0) {
      over = true;
      step.add(new CoreEffect.StopsFailed(stuck));
      step.add(new CoreEffect.GiveUp());
    }
  }
}
