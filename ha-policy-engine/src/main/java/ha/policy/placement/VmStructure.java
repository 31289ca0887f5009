package ha.policy.placement;

import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.policy.facts.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The typed VMs of one scheduler run, with their volumes and the rules between them. */
final class VmStructure {
  /** In configuration order. */
  final List<Resource> vms;

  /** The colocations between two of the VMs. */
  final List<Colocation> rules = new ArrayList<>();

  final List<Need> needs = new ArrayList<>();

  /** Each list has VMs whose other dependencies can be placed before them. */
  final List<List<Resource>> rounds = new ArrayList<>();

  private final Placements places;
  private final Map<Resource, List<Colocation>> volumes = new LinkedHashMap<>();
  private final Map<Resource, List<Resource>> users = new LinkedHashMap<>();

  /**
   * A mandatory ordering of two starts.
   *
   * @param lasting true if the VM also stops with the first one
   */
  record Need(Resource vm, Resource first, boolean lasting, Constraint constraint) {}

  /** Takes the rules away from the generic placement, which would enforce them by a stop. */
  VmStructure(Placements places) {
    this.places = places;
    vms =
        places.facts.primitives.stream()
            .filter(r -> r.parent == null && !r.orphan && r.container.isEmpty())
            .filter(r -> places.facts.definitions.vms().containsKey(r.id))
            .toList();
    for (Resource vm : vms) {
      List<Colocation> own = places.of(vm).colocatedWith.stream().filter(this::isVolume).toList();
      volumes.put(vm, own);
      own.forEach(c -> users.computeIfAbsent(c.primary(), _ -> new ArrayList<>()).add(vm));
    }
    Set<Resource> generic = findRounds();
    for (Colocation c : places.colocations) {
      if (isRule(c) && !generic.contains(c.dependent())) {
        rules.add(c);
      }
    }
    rules.forEach(places::handOver);
    places.facts.definitions.constraints().forEach(this::addNeeds);
  }

  boolean isVm(Resource r) {
    return volumes.containsKey(r);
  }

  /** The colocations that tie the VM to a promoted replica. */
  List<Colocation> volumesOf(Resource vm) {
    return volumes.getOrDefault(vm, List.of());
  }

  /** The VM and all others that use one of its volumes. */
  Set<Resource> sharers(Resource vm) {
    Set<Resource> all = new LinkedHashSet<>();
    addSharers(vm, all);
    return all;
  }

  private void addSharers(Resource vm, Set<Resource> all) {
    if (all.add(vm)) {
      for (Colocation c : volumesOf(vm)) {
        users.getOrDefault(c.primary(), List.of()).forEach(other -> addSharers(other, all));
      }
    }
  }

  private boolean isVolume(Colocation c) {
    return c.mandatory()
        && c.primary().isClone()
        && c.primary().limits.promoted() == 1
        && c.primaryRole().equals(Optional.of(Role.PROMOTED))
        && c.attribute().equals(Colocation.NODE_NAME);
  }

  private boolean isRule(Colocation c) {
    return isVm(c.dependent())
        && isVm(c.primary())
        && c.dependent() != c.primary()
        && c.dependentRole().isEmpty()
        && c.primaryRole().isEmpty()
        && c.attribute().equals(Colocation.NODE_NAME);
  }

  /** Returns the VMs that are in no round, because one of their dependencies depends on them. */
  private Set<Resource> findRounds() {
    Set<Resource> open = new LinkedHashSet<>(vms);
    while (true) {
      Set<Resource> unplaced = withVolumes(open);
      List<Resource> ready = open.stream().filter(vm -> !waitsFor(sharers(vm), unplaced)).toList();
      if (ready.isEmpty()) {
        return open;
      }
      rounds.add(ready);
      ready.forEach(open::remove);
    }
  }

  private Set<Resource> withVolumes(Collection<Resource> some) {
    Set<Resource> all = new LinkedHashSet<>(some);
    some.forEach(vm -> volumesOf(vm).forEach(c -> all.add(c.primary())));
    return all;
  }

  private boolean waitsFor(Set<Resource> sharers, Set<Resource> unplaced) {
    Set<Resource> own = withVolumes(sharers);
    Set<Resource> seen = new HashSet<>();
    for (Resource r : own) {
      for (Colocation c : places.of(r).colocatedWith) {
        boolean inside =
            isRule(c) || (isVolume(c) && own.contains(c.primary()) && (isVm(r) || c.ofPromoted()));
        if (!inside && reaches(c.primary().top(), unplaced, seen)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean reaches(Resource r, Set<Resource> goals, Set<Resource> seen) {
    return goals.contains(r)
        || (seen.add(r)
            && (r.children.stream().anyMatch(child -> reaches(child, goals, seen))
                || places.of(r).colocatedWith.stream()
                    .anyMatch(c -> reaches(c.primary().top(), goals, seen))));
  }

  private void addNeeds(Constraint constraint) {
    if (constraint instanceof Constraint.Order order
        && order.kind() == OrderingKind.MANDATORY
        && order.first().action().equals("start")
        && order.then().action().equals("start")) {
      List<ResourceId> firsts = List.of(order.first().resource());
      addNeeds(order.then().resource(), firsts, order.symmetrical(), order);
    } else if (constraint instanceof Constraint.OrderSets sets
        && sets.kind() == OrderingKind.MANDATORY
        && sets.sets().stream().allMatch(VmStructure::startsAll)) {
      List<ResourceId> before = List.of();
      for (ResourceSet set : sets.sets()) {
        for (ResourceId member : set.members()) {
          addNeeds(member, before, sets.symmetrical(), sets);
          before = set.sequential() ? List.of(member) : before;
        }
        before = set.sequential() ? before : set.members();
      }
    }
  }

  private static boolean startsAll(ResourceSet set) {
    return set.requireAll() && set.kind().isEmpty() && set.action().orElse("start").equals("start");
  }

  private void addNeeds(
      ResourceId then, List<ResourceId> firsts, Optional<Boolean> symmetrical, Constraint by) {
    for (Resource vm : places.facts.expand(then)) {
      for (Resource first : places.facts.expand(firsts)) {
        if (isVm(vm) && isVm(first) && vm != first) {
          needs.add(new Need(vm, first, symmetrical.orElse(true), by));
        }
      }
    }
  }
}
