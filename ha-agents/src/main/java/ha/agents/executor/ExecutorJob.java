package ha.agents.executor;

import ha.agents.Operation;
import ha.model.MonoTime;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One run of an operation.
 *
 * @param number the sequence number, in order of arrival
 * @param recurring the recurring operation to which this run belongs, if any
 * @param repeat true for every run after the first, and for a search
 */
public record ExecutorJob(
    OperationRequest request,
    long number,
    MonoTime requested,
    Optional<RecurringOperation> recurring,
    boolean repeat) {
  boolean isOf(RecurringOperation one) {
    return recurring.filter(r -> r == one).isPresent();
  }

  /** True if the job is read-only. Such jobs have a lower priority. */
  boolean looks() {
    return is(Operation::onlyLooks);
  }

  /** True if the job invalidates the resource's existing monitors. */
  boolean ends() {
    return is(Operation::endsMonitors);
  }

  private boolean is(Predicate<Operation> such) {
    return Operation.named(request.action().operation()).filter(such).isPresent();
  }
}
