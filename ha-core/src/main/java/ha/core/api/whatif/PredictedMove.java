package ha.core.api.whatif;

import ha.api.VerdictReason;
import ha.model.NodeName;
import java.util.Optional;

/**
 * The scheduler's prediction for one VM's failover or live migration.
 *
 * @param target absent if the scheduler has found none
 * @param obstacle why it would fail
 * @param doubt why its success cannot be predicted
 */
public record PredictedMove(
    NodeName source,
    Optional<NodeName> target,
    Optional<VerdictReason> obstacle,
    Optional<VerdictReason> doubt) {}
