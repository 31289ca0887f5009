package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.executor.OperationResult.Finished;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An input of an {@link ExecutorMachine}. */
public sealed interface ExecutorEvent {
  /** Queues an operation. */
  record Requested(OperationRequest request) implements ExecutorEvent {}

  /** Runs a probe that no plan has requested, unless the resource has other operations. */
  record Searched(OperationRequest probe) implements ExecutorEvent {}

  /** The stop of this job waits for a guest without a time limit. */
  record Lingered(ExecutorJob job) implements ExecutorEvent {}

  /** From now on, requests of an older term are refused. */
  record TermBegan(Term term) implements ExecutorEvent {}

  /** Cancels a recurring operation. The result of a repeat in progress is not reported. */
  record RecurringCancelled(OperationKey operation) implements ExecutorEvent {}

  /** Drops every request whose agent has not been called yet. */
  record QueueCancelled(String reason) implements ExecutorEvent {}

  /** From now on, any number of resources may be changed at the same time. */
  record LimitRemoved() implements ExecutorEvent {}

  /** From now on, these are the base names of the storage resources that VMs depend on. */
  record VmStorageChanged(Set<String> resources) implements ExecutorEvent {}

  /** The previous daemon or an incoming migration may have left these resources active. */
  record LeftActive(List<ResourceId> resources) implements ExecutorEvent {}

  /** Nothing more is to begin. */
  record Closed() implements ExecutorEvent {}

  /**
   * The agent is about to be called or retried.
   *
   * @param permitted whether this node may act now
   */
  record AboutToBegin(ExecutorJob job, boolean permitted) implements ExecutorEvent {}

  /** The agent has returned a result. */
  record Ended(ExecutorJob job, Finished result) implements ExecutorEvent {}

  /**
   * The result was delivered, and the resource's next operation may start.
   *
   * @param hanging the name of the operation, if its agent is still blocked
   */
  record Released(ExecutorJob job, Optional<String> hanging) implements ExecutorEvent {}

  /** The agent that hung has returned. */
  record HangingEnded(ResourceId resource) implements ExecutorEvent {}

  /** An agent's watch detected that a resource has exited. */
  record Noticed(ResourceId resource, AgentRef agent, AgentResult result)
      implements ExecutorEvent {}

  /** An agent's watch detected a change, so a monitor should run. */
  record Changed(ResourceId resource) implements ExecutorEvent {}

  /** The requested wakeup time has been reached. */
  record Woken() implements ExecutorEvent {}
}
