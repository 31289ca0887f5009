package ha.jobs;

import ha.model.NodeName;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.ledger.ClusterRecord;
import ha.model.plan.PlannedAction;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Steps that run on a node. Each attempt gets a new {@code S}, and may follow a crash in the same
 * step.
 */
public final class NodeHandlers<S> implements StepHandlers {
  /** An {@link IOException} makes the step fail. */
  @FunctionalInterface
  public interface NodeWork<S> {
    void run(S steps) throws IOException, InterruptedException;
  }

  /** Work whose result is stored with the job. */
  @FunctionalInterface
  public interface ReportedWork<S> {
    JobResult run(S steps) throws IOException, InterruptedException;
  }

  /** {@code running} are the operations that the node's agents have not completed. */
  public record NodeActivity(
      NodeName node, ClusterRecord record, List<PlannedAction.Operation> running) {}

  private final Function<NodeStep, S> factory;
  private final Map<JobAction, ReportedWork<S>> byAction = new EnumMap<>(JobAction.class);
  private final Map<JobAction, BiPredicate<JobStep, NodeActivity>> givingWay =
      new EnumMap<>(JobAction.class);

  public NodeHandlers(Function<NodeStep, S> factory) {
    this.factory = factory;
  }

  public NodeHandlers<S> on(JobAction action, NodeWork<S> work) {
    return reporting(
        action,
        steps -> {
          work.run(steps);
          return JobResult.NONE;
        });
  }

  public NodeHandlers<S> reporting(JobAction action, ReportedWork<S> work) {
    byAction.put(action, work);
    return this;
  }

  /** The step is interrupted while the condition is true, and repeated afterward. */
  public NodeHandlers<S> givesWay(JobAction action, BiPredicate<JobStep, NodeActivity> condition) {
    givingWay.put(action, condition);
    return this;
  }

  @Override
  public Set<JobAction> actions() {
    return byAction.keySet();
  }

  public JobResult run(NodeStep run) throws IOException, InterruptedException {
    return Objects.requireNonNull(byAction.get(run.step().action())).run(factory.apply(run));
  }

  boolean mustGiveWay(JobStep step, NodeActivity activity) {
    return givingWay.getOrDefault(step.action(), (_, _) -> false).test(step, activity);
  }
}
