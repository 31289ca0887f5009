package ha.policy.actions;

import ha.model.Role;
import ha.model.plan.Reason;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Counts clone instances that may be active on lost, unfenceable nodes against the clone's limits,
 * so that too many instances are never started or promoted.
 */
record LostInstances(ActionGraph graph, List<Node> lost, Reason obstacle) {

  /**
   * Forbids starts and promotions that would exceed the limits.
   *
   * @param lost the nodes that cannot be fenced
   * @param obstacle the reason why they cannot be fenced
   */
  static void keepTheirPlace(ActionGraph graph, List<Node> lost, Reason obstacle) {
    LostInstances instances = new LostInstances(graph, lost, obstacle);
    for (Resource clone : graph.facts.all) {
      if (clone.isClone()) {
        clone.primitives().stream()
            .filter(r -> r.requires != Resource.Requires.NOTHING)
            .collect(Collectors.groupingBy(Resource::base, TreeMap::new, Collectors.toList()))
            .values()
            .forEach(copies -> instances.limit(clone, copies));
      }
    }
  }

  private void limit(Resource clone, List<Resource> copies) {
    limit("start", clone.limits.all(), copies, copy -> true);
    if (clone.promotable) {
      limit("promote", clone.limits.promoted(), copies, copy -> copy.role == Role.PROMOTED);
    }
  }

  /** Limits the number of instances that match {@code isSo} to {@code most}. */
  private void limit(String operation, int most, List<Resource> copies, Predicate<Resource> isSo) {
    long held = lost.stream().filter(node -> mayHold(node, copies, isSo)).count();
    if (held == 0) {
      return;
    }
    List<Resource> here =
        copies.stream()
            .filter(isSo)
            .filter(copy -> copy.active.stream().anyMatch(node -> !lost.contains(node)))
            .toList();
    copies.stream()
        .filter(copy -> !here.contains(copy))
        .flatMap(copy -> graph.actions(copy, operation).stream())
        .skip(Math.max(0, most - held - here.size()))
        .forEach(begins -> begins.forbid(obstacle));
  }

  private static boolean mayHold(Node node, List<Resource> copies, Predicate<Resource> isSo) {
    boolean lookedAt = copies.stream().anyMatch(copy -> copy.known.contains(node));
    boolean unseen = node.unseen && copies.stream().anyMatch(Resource::isActive);
    return lookedAt
        ? copies.stream().anyMatch(copy -> copy.active.contains(node) && isSo.test(copy))
        : !unseen;
  }
}
