package ha.fencing;

import ha.model.Incarnation;

/** An input of the {@link FenceMachine}. */
public sealed interface FenceEvent {
  /**
   * A new fence request.
   *
   * @param number a unique request ID
   */
  record Requested(long number, FenceRequest request) implements FenceEvent {}

  /**
   * A request is withdrawn.
   *
   * @param back the incarnation with which the node has returned
   */
  record Withdrawn(long number, Incarnation back) implements FenceEvent {}

  /** The node was confirmed off by other means. This ends the fence for all merged requests. */
  record Aborted(long number, String why) implements FenceEvent {}

  /** A device asks for permission immediately before it sends a power-off command. */
  record AboutToPowerOff(long call) implements FenceEvent {}

  /** A device call has finished, timed out or been aborted. */
  record Answered(long call, FenceAttempt attempt) implements FenceEvent {}

  /** The time of a {@link FenceEffect.WakeAt} has arrived. */
  record TimerFired() implements FenceEvent {}

  /** The fencer is closing. Fences that are still waiting to power off are withdrawn. */
  record Closed() implements FenceEvent {}
}
