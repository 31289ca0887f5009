package ha.fencing;

import ha.fencing.device.FenceDevice;
import ha.fencing.device.Target;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Turns;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.List;

/**
 * A request to change a node's power state.
 *
 * @param incarnation the incarnation to fence; the result does not cover one that starts afterward
 * @param levels the node's devices; if any device of a level fails, the next level is tried
 * @param delay the wait before the power-off; it ends early after sustained readings of off
 * @param turns when a power-off may be sent
 * @param timeout the time limit for confirming off, including the delay; power-on calls use the
 *     devices' own timeouts
 * @param reason the reason, for messages
 */
public record FenceRequest(
    NodeName node,
    Incarnation incarnation,
    FenceMode mode,
    List<List<FenceDevice>> levels,
    Duration delay,
    Turns turns,
    Duration timeout,
    String reason) {
  public FenceRequest {
    levels = levels.stream().map(List::copyOf).filter(level -> !level.isEmpty()).toList();
    if (delay.isNegative() || timeout.isNegative()) {
      throw new IllegalArgumentException("delay and timeout of a fence must not be negative");
    }
  }

  public Target target() {
    return new Target(node, incarnation);
  }
}
