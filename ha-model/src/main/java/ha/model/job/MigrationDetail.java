package ha.model.job;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A job that migrates VMs one at a time. Its steps give their order.
 *
 * @param home the server whose standby has ended; absent if the job balances the VMs
 * @param sources where the VMs ran when a balancing was planned
 */
public record MigrationDetail(
    Optional<NodeName> home,
    SortedMap<ResourceId, NodeName> sources,
    SortedMap<ResourceId, NodeName> targets)
    implements JobDetail {
  /** The first cluster format that has these jobs. */
  public static final int FORMAT = 11;

  public MigrationDetail {
    sources = FixedMap.copyOf(sources);
    targets = FixedMap.copyOf(targets);
  }

  public static MigrationDetail of(Job job) {
    return job.plan().detail(MigrationDetail.class).orElseThrow();
  }

  public NodeName target(ResourceId vm) {
    return Optional.ofNullable(targets.get(vm)).orElseThrow();
  }

  @Override
  public String title() {
    return home.map(node -> "return the VMs to " + node).orElse("vm balance");
  }
}
