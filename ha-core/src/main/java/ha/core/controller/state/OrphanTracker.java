package ha.core.controller.state;

import ha.model.ResourceId;
import ha.model.snapshot.OperationRecord;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** The {@link OrphanedResource}s of one node. */
public final class OrphanTracker {
  private final TreeMap<ResourceId, OrphanedResource> all = new TreeMap<>();

  public OrphanTracker(Collection<OrphanedResource> reported) {
    reported.forEach(this::add);
  }

  public void add(OrphanedResource leftover) {
    all.put(leftover.resource(), leftover);
  }

  /**
   * Keeps track of a resource whose history is about to be dropped, in case it is removed or
   * renamed before its probe.
   */
  public void addIfActive(ResourceId resource, NodeHistory history, IncomingMigrations arrivals) {
    arrivals
        .of(resource)
        .flatMap(IncomingMigration::agent)
        .ifPresent(agent -> add(new OrphanedResource(resource, agent)));
    for (ResourceId instance : history.activeInstances(resource)) {
      add(new OrphanedResource(instance, history.latest(instance).getLast().agent()));
    }
  }

  /** A result replaces the assumption. */
  public void ended(OperationRecord result) {
    all.remove(result.resource());
    all.remove(new ResourceId(result.resource().base()));
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }

  public List<OrphanedResource> list() {
    return List.copyOf(all.values());
  }

  /** Removes and returns those that no probe can find: they are undefined, or have a new agent. */
  public List<OrphanedResource> takeUndefined(IndexedDefinitions indexed) {
    List<OrphanedResource> undefined =
        all.values().stream()
            .filter(l ->
                indexed.primitive(l.resource()).filter(p -> p.agent().equals(l.agent())).isEmpty())
            .toList();
    undefined.forEach(leftover -> all.remove(leftover.resource()));
    return undefined;
  }
}
