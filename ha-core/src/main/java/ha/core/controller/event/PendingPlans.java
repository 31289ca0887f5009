package ha.core.controller.event;

import ha.core.controller.plan.PlanInputs;
import ha.core.controller.plan.PreparedPlan;
import ha.core.controller.state.ControllerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tracks the plans being computed. Planning time grows with the cluster and must not delay
 * heartbeats, so it runs on another thread ({@link ControllerEffect.Decide}) and ends in a
 * callback.
 */
public final class PendingPlans {
  private final List<PlanRequest> open = new ArrayList<>();
  private long count;

  /** The callback for a finished plan. */
  @FunctionalInterface
  public interface Callback {
    void decided(PreparedPlan plan, ControllerView view, Step step);
  }

  private record PlanRequest(long number, Object by, Callback then) {}

  public void request(Object by, Supplier<PlanInputs> inputs, Callback then, Step step) {
    open.add(new PlanRequest(++count, by, then));
    step.add(new ControllerEffect.Decide(count, inputs));
  }

  /** Whether {@code by} waits for a plan. */
  public boolean isWaiting(Object by) {
    return !open.isEmpty() && open.stream().anyMatch(asked -> asked.by().equals(by));
  }

  /** Discards all requests, which are obsolete after a leader change. */
  public void drop() {
    open.clear();
  }

  public void answered(CoreEvent.Decided event, ControllerView view, Step step) {
    Optional<PlanRequest> asked =
        open.stream().filter(a -> a.number() == event.number()).findFirst();
    open.removeIf(a -> a.number() == event.number());
    asked.ifPresent(a -> a.then().decided(event.plan(), view, step));
  }
}
