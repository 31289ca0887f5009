package ha.jobs;

import ha.api.Refusal;
import ha.model.job.JobAction;
import ha.model.ledger.LedgerEntry;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Steps that read or change only the cluster state. Each attempt gets a new {@code S}. */
public final class LeaderHandlers<S> implements StepHandlers {
  /** A refusal makes the step fail. */
  @FunctionalInterface
  public interface LeaderWork<S, T> {
    T apply(S steps) throws Refusal;
  }

  private final Function<LeaderStep, S> factory;
  private final Map<JobAction, LeaderWork<S, Optional<List<LedgerEntry>>>> byAction =
      new EnumMap<>(JobAction.class);

  public LeaderHandlers(Function<LeaderStep, S> factory) {
    this.factory = factory;
  }

  public LeaderHandlers<S> on(JobAction action, LeaderWork<S, List<LedgerEntry>> entries) {
    return when(action, _ -> true, entries);
  }

  /** The step only waits. */
  public LeaderHandlers<S> until(JobAction action, LeaderWork<S, Boolean> done) {
    return when(action, done, _ -> List.of());
  }

  /** The step waits until it is {@code ready}, and then records its entries. */
  public LeaderHandlers<S> when(
      JobAction action, LeaderWork<S, Boolean> ready, LeaderWork<S, List<LedgerEntry>> entries) {
    byAction.put(
        action, steps -> ready.apply(steps) ? Optional.of(entries.apply(steps)) : Optional.empty());
    return this;
  }

  @Override
  public Set<JobAction> actions() {
    return byAction.keySet();
  }

  /** Empty if the step has to wait. */
  Optional<List<LedgerEntry>> run(JobAction action, LeaderStep step) throws Refusal {
    return Objects.requireNonNull(byAction.get(action)).apply(factory.apply(step));
  }
}
