package ha.agents.executor;

import ha.agents.Agents;
import ha.agents.AttributeSink;
import ha.model.NodeName;
import ha.model.plan.PlannedAction;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What an executor works with.
 *
 * @param node this one
 * @param secrets directory that relative names of secret files start from
 * @param limit most agents that run at once
 * @param permitted asked at the last moment before an agent begins: whether this node may act now
 * @param parameters what the agent is given for an operation; asked for on the operation's thread,
 *     since it may be noted on a disk
 * @param told hears what becomes of each request: of a recurring one the first result, each change
 *     and each failure. On threads of the executor; for one resource in their order, before its
 *     next operation begins
 */
public record ExecutorSettings(
    Agents agents,
    NodeName node,
    AttributeSink attributes,
    Path secrets,
    int limit,
    Predicate<OperationRequest> permitted,
    Function<PlannedAction.Operation, SortedMap<String, String>> parameters,
    Consumer<OperationResult> told) {
  /** Twice as many agents as processors, four at least. */
  public static final int USUAL_LIMIT = Math.max(4, 2 * Runtime.getRuntime().availableProcessors());
}
