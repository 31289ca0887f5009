/**
 * The agent for DRBD 8.4 and 9, which manages a replicated block device as a promotable resource
 * with one or two primaries.
 *
 * <p>The state comes from {@code drbdsetup events2 --now}, whose output uses the same terms in both
 * versions (drbdsetup(8)). The decisions are pure functions: {@link ha.agents.drbd.PromotionRule}
 * and {@link ha.agents.drbd.ReplicaScore}.
 */
@NullMarked
package ha.agents.drbd;

import org.jspecify.annotations.NullMarked;
