package ha.daemon.controller;

import ha.model.ResourceId;
import ha.model.snapshot.OperationRecord;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** The {@link LeftoverResource}s of one node. */
final class Leftovers {
  private final TreeMap<ResourceId, LeftoverResource> all = new TreeMap<>();

  Leftovers(Collection<LeftoverResource> reported) {
    reported.forEach(this::add);
  }

  void add(LeftoverResource leftover) {
    all.put(leftover.resource(), leftover);
  }

  /**
   * Keeps track of a resource whose history is about to be dropped, in case it is removed or
   * renamed before its probe.
   */
  void addIfActive(ResourceId resource, NodeHistory history, Arrivals arrivals) {
    arrivals
        .of(resource)
        .flatMap(Arrival::agent)
        .ifPresent(agent -> add(new LeftoverResource(resource, agent)));
    for (ResourceId instance : history.activeInstances(resource)) {
      add(new LeftoverResource(instance, history.latest(instance).getLast().agent()));
    }
  }

  /** A result replaces the assumption. */
  void ended(OperationRecord result) {
    all.remove(result.resource());
    all.remove(new ResourceId(result.resource().base()));
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  List<LeftoverResource> list() {
    return List.copyOf(all.values());
  }

  /** Removes and returns those that no probe can find: they are undefined, or have a new agent. */
  List<LeftoverResource> takeUndefined(IndexedDefinitions indexed) {
    List<LeftoverResource> undefined =
        all.values().stream()
            .filter(l ->
                indexed.primitive(l.resource()).filter(p -> p.agent().equals(l.agent())).isEmpty())
            .toList();
    undefined.forEach(leftover -> all.remove(leftover.resource()));
    return undefined;
  }
}
