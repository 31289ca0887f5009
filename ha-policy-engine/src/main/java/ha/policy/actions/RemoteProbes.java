package ha.policy.actions;

import ha.model.Role;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.Optional;

/** Where looking for a resource makes sense, as far as remote nodes and guests are concerned. */
final class RemoteProbes {
  private RemoteProbes() {}

  /** What lives in a container is looked for by what is inside, which is nothing of ours. */
  public static boolean possible(ActionGraph graph, Resource r, Node node) {
    boolean contained = r.container.isPresent() && !r.isConnection();
    if (contained || !node.remote()) {
      return !contained;
    }
    boolean nested = node.kind == Node.Kind.GUEST && r.guest().isPresent();
    boolean onlyOnMembers = r.isFenceDevice() || r.isConnection() || nested;
    return !onlyOnMembers && graph.facts.bundles.permit(r, node) && !fresh(graph, node);
  }

  /** In a container that only just starts, or is about to, nothing runs yet. */
  private static boolean fresh(ActionGraph graph, Node node) {
    Optional<Resource> found = node.container();
    if (found.isEmpty()) {
      return false;
    }
    Resource container = found.get();
    return container.role == Role.STOPPED
        || container.failed
        || node.doubtful
        || graph.nextRole(container) == Role.STOPPED
        || (graph.assigned(container) != null
            && !container.active.contains(graph.assigned(container)));
  }
}
