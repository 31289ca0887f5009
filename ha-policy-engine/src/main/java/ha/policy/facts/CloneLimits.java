package ha.policy.facts;

/**
 * Limits on the number of clone instances or bundle containers.
 *
 * @param perNode the maximum number of instances per node
 * @param least the number of instances that must run before dependent resources start
 * @param promotedPerNode the maximum number of promoted instances per node
 */
public record CloneLimits(int all, int perNode, int least, int promoted, int promotedPerNode) {
  /** For resources that are not clones. */
  static final CloneLimits NONE = new CloneLimits(0, 1, 0, 0, 0);
}
