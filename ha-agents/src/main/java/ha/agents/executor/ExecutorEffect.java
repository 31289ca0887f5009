package ha.agents.executor;

import ha.model.MonoTime;
import ha.model.ResourceId;

/** What an {@link ExecutorMachine} wants done, in this order. */
public sealed interface ExecutorEffect {
  /**
   * Call the agent: {@link ExecutorEvent.AboutToBegin}, {@link ExecutorEvent.Ended} and {@link
   * ExecutorEvent.Released} follow.
   */
  record Run(ExecutorJob job) implements ExecutorEffect {}

  /** The answer to {@link ExecutorEvent.AboutToBegin}, if the agent may be called. */
  record Begin(ExecutorJob job) implements ExecutorEffect {}

  /** Tell whoever makes the requests. */
  record Tell(OperationResult result) implements ExecutorEffect {}

  /** What the agent would notice of the resource has no meaning any more. */
  record EndWatch(ResourceId resource) implements ExecutorEffect {}

  /** Send {@link ExecutorEvent.Woken} at that moment; replaces an earlier wish. */
  record WakeAt(MonoTime moment) implements ExecutorEffect {}
}
