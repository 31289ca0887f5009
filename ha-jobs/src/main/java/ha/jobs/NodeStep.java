package ha.jobs;

import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobDetail;
import ha.model.job.JobStep;
import java.util.function.IntConsumer;

/** One node's attempt at a job's current step. {@code progress} takes a percentage. */
public record NodeStep(NodeName self, Job job, NodeServices services, IntConsumer progress) {
  public JobStep step() {
    return job.step().orElseThrow();
  }

  public <T> T service(Class<T> type) {
    return services.get(type);
  }

  public <T extends JobDetail> T detail(Class<T> type) {
    return job.plan().detail(type).orElseThrow();
  }
}
