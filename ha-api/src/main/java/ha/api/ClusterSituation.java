package ha.api;

import ha.model.definition.Definitions;
import ha.model.snapshot.Snapshot;
import java.time.Instant;

/**
 * The complete input of the scheduler. The same release computes the same plan from it on any host.
 *
 * @param at the time of the decision (UTC)
 * @param revision the configuration revision, or 0 if none was applied yet
 * @param definitions the configuration with the overrides applied
 */
public record ClusterSituation(
    Instant at, long revision, Definitions definitions, Snapshot snapshot) {}
