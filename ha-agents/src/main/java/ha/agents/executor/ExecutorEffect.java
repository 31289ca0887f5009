package ha.agents.executor;

import ha.model.MonoTime;
import ha.model.ResourceId;

/** An action that an {@link ExecutorMachine} requests. Effects must be executed in order. */
public sealed interface ExecutorEffect {
  /**
   * Call the agent: {@link ExecutorEvent.AboutToBegin}, {@link ExecutorEvent.Ended} and {@link
   * ExecutorEvent.Released} follow.
   */
  record Run(ExecutorJob job) implements ExecutorEffect {}

  /** The answer to {@link ExecutorEvent.AboutToBegin}, if the agent may be called. */
  record Begin(ExecutorJob job) implements ExecutorEffect {}

  /** Report a result to the requester. */
  record Tell(OperationResult result) implements ExecutorEffect {}

  /** Close the resource's watch, whose events are no longer relevant. */
  record EndWatch(ResourceId resource) implements ExecutorEffect {}

  /** Send {@link ExecutorEvent.Woken} at that time. Replaces the previous timer. */
  record WakeAt(MonoTime moment) implements ExecutorEffect {}
}
