package ha.jobs.runtime;

import ha.api.job.JobMessages.StepOutcome;
import ha.jobs.JobTypes;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeServices;
import ha.jobs.NodeStep;
import ha.model.NodeName;
import ha.model.job.Job;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Runs a node's part of a job's current step on the calling thread. */
public record NodeSteps(JobTypes types, NodeName self, NodeServices services) {
  /** {@code listener} gets the percentage of a long step whenever that changes. */
  public StepOutcome run(Job job, IntConsumer listener) {
    AtomicInteger shown = new AtomicInteger(-1);
    NodeStep run =
        new NodeStep(
            self,
            job,
            services,
            percent -> {
              if (shown.getAndSet(percent) != percent) {
                listener.accept(percent);
              }
            });
    try {
      return new StepOutcome.StepDone(
          ((NodeHandlers<?>) types.handlers(run.step().action())).run(run));
    } catch (InterruptedException e) {
      return new StepOutcome.StepInterrupted();
    } catch (IOException e) {
      // Some file operations report an interruption as an I/O error.
      return Thread.interrupted()
          ? new StepOutcome.StepInterrupted()
          : StepOutcome.StepFailed.of(e);
    }
  }
}
