package ha.core.call;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The state for which a standby or move was found to cause no unannounced interruption.
 *
 * @param active the VMs that run or are starting on each node
 * @param operations the keys of the recorded VM operations
 */
public record CheckedVms(
    SortedMap<NodeName, SortedSet<ResourceId>> active, SortedSet<String> operations) {}
