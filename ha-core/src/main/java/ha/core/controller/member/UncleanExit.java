package ha.core.controller.member;

import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.Step;
import ha.model.MonoTime;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Exits without a clean shutdown if a leaving node would otherwise wait forever. This happens after
 * a failed stop when no node can fence it, or in maintenance without a leader. The exit is safe,
 * because the others must fence this incarnation before they take over (S2, S6).
 */
public final class UncleanExit {
  /** The timeout without other members. Everything that can stop has stopped by then. */
  private static final Duration ALONE = Duration.ofMinutes(2);

  /** The timeout with a leader, which may be waiting for another node or fencing this one. */
  private static final Duration LED = Duration.ofMinutes(10);

  private Optional<MonoTime> since = Optional.empty();
  private boolean over;

  /**
   * Call this while the node is leaving.
   *
   * @param stuck active or incoming resources that will not stop unless an operation is in flight
   * @param ledByOthers whether there is a leader and at least one other member
   */
  public void exitIfStuck(
      LocalNode local, SortedSet<ResourceId> stuck, boolean ledByOthers, Step step) {
    if (over || !local.isIdle() || stuck.isEmpty()) {
      since = Optional.empty();
      return;
    }
    if (since.isEmpty()) {
      since = Optional.of(step.mono());
      step.log(
          "this node cannot leave the cluster yet: "
              + stuck
              + " cannot be stopped, is in maintenance mode, or may still be migrating to this"
              + " node. Unless that changes, this daemon exits without a clean shutdown in "
              + (ledByOthers ? LED : ALONE).toMinutes()
              + " min");
    }
    Duration timeout = ledByOthers ? LED : ALONE;
    if (step.mono().since(since.get()).compareTo(timeout) >= 0) {
      over = true;
      step.add(new CoreEffect.StopsFailed(stuck));
      step.add(new CoreEffect.ExitUncleanly());
    }
  }
}
