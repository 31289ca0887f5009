package ha.jobs;

import ha.model.job.JobAction;
import java.util.Set;

/** The implementations of a group of steps. Several job types can share them. */
public sealed interface StepHandlers permits LeaderHandlers, NodeHandlers {
  Set<JobAction> actions();
}
