package ha.jobs;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The limits and the measurements for a balancing.
 *
 * @param servers those that may give or take VMs
 * @param allows whether a VM may migrate to a server
 * @param serverCpus empty if the CPU load is unknown
 * @param busyCpus the average number of CPUs that each VM uses
 * @param automatic true if nobody has asked, so that only a large improvement justifies migrations
 */
public record BalanceGoal(
    Set<NodeName> servers,
    BiPredicate<ResourceId, NodeName> allows,
    Map<NodeName, Long> serverCpus,
    Map<ResourceId, Double> busyCpus,
    boolean automatic) {
  /** The same goal without these migrations. */
  public BalanceGoal except(BiPredicate<ResourceId, NodeName> excluded) {
    return new BalanceGoal(servers, allows.and(excluded.negate()), serverCpus, busyCpus, automatic);
  }
}
