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

/** What happens to an {@link ExecutorMachine}. */
public sealed interface ExecutorEvent {
  /** An operation is to run when its turn comes. */
  record Requested(OperationRequest request) implements ExecutorEvent {}

  /** From now on, requests of an older term are refused. */
  record TermBegan(Term term) implements ExecutorEvent {}

  /** A recurring operation is to end; a run under way ends unreported. */
  record RecurringCancelled(OperationKey operation) implements ExecutorEvent {}

  /** Every request whose agent has not begun is to be dropped. */
  record QueueCancelled(String reason) implements ExecutorEvent {}

  /** From now on, any number of resources may be changed at the same time. */
  record LimitRemoved() implements ExecutorEvent {}

  /** From now on, these are the base names of the storage resources that VMs depend on. */
  record VmStorageChanged(Set<String> resources) implements ExecutorEvent {}

  /** The previous daemon on this node left these resources active. */
  record LeftActive(List<ResourceId> resources) implements ExecutorEvent {}

  /** Nothing more is to begin. */
  record Closed() implements ExecutorEvent {}

  /**
   * The agent is about to be called, or to be called once more.
   *
   * @param permitted whether this node may act now
   */
  record AboutToBegin(ExecutorJob job, boolean permitted) implements ExecutorEvent {}

  /** The agent has answered. */
  record Ended(ExecutorJob job, Finished result) implements ExecutorEvent {}

  /**
   * Whoever asked has heard of the end, and the next operation of the resource may begin.
   *
   * @param hanging name of the operation in which the agent hangs all the same
   */
  record Released(ExecutorJob job, Optional<String> hanging) implements ExecutorEvent {}

  /** The agent that hung has returned. */
  record HangingEnded(ResourceId resource) implements ExecutorEvent {}

  /** An agent noticed by itself what has become of a resource. */
  record Noticed(ResourceId resource, AgentRef agent, AgentResult result)
      implements ExecutorEvent {}

  /** An agent noticed that something has changed, and a monitor would tell what. */
  record Changed(ResourceId resource) implements ExecutorEvent {}

  /** A moment that was asked for has come. */
  record Woken() implements ExecutorEvent {}
}
