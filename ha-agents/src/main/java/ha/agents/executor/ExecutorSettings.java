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
 * The settings of an executor.
 *
 * @param node the local node
 * @param secrets the base directory for relative paths of secret files
 * @param limit the maximum number of concurrent agent calls
 * @param permitted whether this node may act; checked immediately before an agent is called
 * @param parameters resolves the agent's parameters; called on the operation's thread, because it
 *     may access the disk
 * @param told receives the results on the executor's threads. For a recurring operation, these are
 *     the first result, each change and each failure. The results of one resource arrive in order,
 *     each before its next operation starts.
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
  /** Twice the number of CPUs, and at least four. */
  public static final int USUAL_LIMIT = Math.max(4, 2 * Runtime.getRuntime().availableProcessors());
}
