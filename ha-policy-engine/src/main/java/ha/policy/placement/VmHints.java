package ha.policy.placement;

import ha.model.ResourceId;
import java.util.HashSet;
import java.util.Set;

/**
 * The steps of an earlier placement that the action graph has shown to be impossible.
 *
 * @param cold cannot migrate live
 * @param postponed can migrate live as soon as the replica on the target has restarted
 * @param stuck cannot leave their server
 * @param unstartable cannot start, so that no other VM yields to them
 */
public record VmHints(
    Set<ResourceId> cold,
    Set<ResourceId> postponed,
    Set<ResourceId> stuck,
    Set<ResourceId> unstartable) {
  public static final VmHints NONE = new VmHints(Set.of(), Set.of(), Set.of(), Set.of());

  public VmHints plus(VmHints more) {
    return new VmHints(
        union(cold, more.cold),
        union(postponed, more.postponed),
        union(stuck, more.stuck),
        union(unstartable, more.unstartable));
  }

  private static Set<ResourceId> union(Set<ResourceId> some, Set<ResourceId> others) {
    Set<ResourceId> all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }
}
