package ha.core.controller.plan;

import ha.model.definition.Definitions;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.Snapshot;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;

/** The controller's interface to the policy engine. It must be a pure function. */
@FunctionalInterface
public interface Decider {
  Plan decide(Definitions definitions, Snapshot snapshot, Instant at);

  /** The node attributes that a successful start would set. Only predictions use this. */
  default SortedMap<String, String> forecast(PlannedAction.Operation start) {
    return Collections.emptySortedMap();
  }

  /** Returns a decider that ignores witnesses, which run no resources. */
  default Decider withoutWitnesses() {
    return new ForecastingDecider(
        (definitions, snapshot, at) ->
            decide(definitions.withoutWitnesses(), snapshot.without(definitions.witnesses()), at),
        this::forecast);
  }
}
