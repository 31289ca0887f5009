package ha.core.controller.plan;

import ha.model.definition.Definitions;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.Snapshot;
import java.time.Instant;
import java.util.SortedMap;
import java.util.function.Function;

/** A decider that also knows which node attributes the agents set when they start. */
public record ForecastingDecider(
    Decider scheduler, Function<PlannedAction.Operation, SortedMap<String, String>> attributes)
    implements Decider {
  @Override
  public Plan decide(Definitions definitions, Snapshot snapshot, Instant at) {
    return scheduler.decide(definitions, snapshot, at);
  }

  @Override
  public SortedMap<String, String> forecast(PlannedAction.Operation start) {
    return attributes.apply(start);
  }
}
