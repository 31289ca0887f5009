package ha.policy.facts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The replicas of each bundle. */
public final class Bundles {
  private final Map<Resource, List<BundleReplica>> replicas = new LinkedHashMap<>();
  private final Map<Node, BundleReplica> byGuest = new HashMap<>();
  private final Map<Resource, BundleReplica> byContainer = new HashMap<>();

  void add(BundleReplica replica) {
    replica.guest().ifPresent(guest -> byGuest.putIfAbsent(guest, replica));
    byContainer.putIfAbsent(replica.container(), replica);
    replicas.computeIfAbsent(replica.bundle(), b -> new ArrayList<>()).add(replica);
  }

  /** The bundle's replicas in order. */
  public List<BundleReplica> of(Resource bundle) {
    return List.copyOf(replicas.getOrDefault(bundle, List.of()));
  }

  public List<BundleReplica> all() {
    return replicas.values().stream().flatMap(List::stream).toList();
  }

  /** The replica whose container is this guest. */
  public Optional<BundleReplica> in(Node guest) {
    return Optional.ofNullable(byGuest.get(guest));
  }

  /** The resource that has the role: a bundle container's child, otherwise the instance itself. */
  public Resource childOr(Resource copy) {
    BundleReplica replica = byContainer.get(copy);
    return replica == null ? copy : replica.child().orElse(copy);
  }

  /** A bundle's container runs only its own instance of the child, which runs nowhere else. */
  public boolean permit(Resource r, Node node) {
    if (replicas.isEmpty()) {
      return true;
    }
    BundleReplica replica = byGuest.get(node);
    Resource clone = r.isClone() ? r : r.cloneOf().orElse(null);
    if (clone == null || !clone.inBundle()) {
      return replica == null;
    }
    return replica != null
        && clone.parent == replica.bundle()
        && (r.isClone() || replica.child().equals(Optional.of(r)));
  }
}
