package ha.agents.executor;

import ha.agents.Operation;
import ha.model.MonoTime;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One run to come.
 *
 * @param number order of arrival
 * @param recurring what it is a run of, where it recurs
 * @param repeat not the first one
 */
public record ExecutorJob(
    OperationRequest request,
    long number,
    MonoTime requested,
    Optional<Recurring> recurring,
    boolean repeat) {
  boolean isOf(Recurring one) {
    return recurring.filter(r -> r == one).isPresent();
  }

  /** Whether it only looks; such jobs come after those that change something. */
  boolean looks() {
    return is(Operation::onlyLooks);
  }

  /** Whether monitors of before have no meaning after it. */
  boolean ends() {
    return is(Operation::endsMonitors);
  }

  private boolean is(Predicate<Operation> such) {
    return Operation.named(request.action().operation()).filter(such).isPresent();
  }
}
