package ha.policy.placement;

import ha.model.Role;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.ResourceSet;
import ha.policy.facts.BundleReplica;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.List;
import java.util.Optional;

/** Phase: collects the explicit and implicit colocations as pairs. */
public final class ColocationReader {
  /** Finite, because the connection to a container on a remote node must run elsewhere. */
  private static final int STRONG = 10_000;

  private final Placements places;

  private ColocationReader(Placements places) {
    this.places = places;
  }

  public static void read(Placements places) {
    ColocationReader reader = new ColocationReader(places);
    for (Constraint constraint : places.facts.definitions.constraints()) {
      if (constraint instanceof Constraint.Colocation colocation) {
        reader.pair(colocation);
      } else if (constraint instanceof Constraint.ColocationSets sets) {
        reader.sets(sets);
      }
    }
    for (Resource r : places.facts.all) {
      if (r.together) {
        reader.members(r);
      }
    }
    reader.containers();
  }

  private void members(Resource group) {
    String id = group.id + " members";
    for (int i = 1; i < group.children.size(); i++) {
      Resource member = group.children.get(i);
      Resource before = group.children.get(i - 1);
      places.add(
          Colocation.implied(
              id, "group", member, before, Scores.INFINITY, member.critical, group.position()));
    }
  }

  private void containers() {
    for (Resource r : places.facts.all) {
      r.followedContainer()
          .ifPresent(
              c -> places.add(Colocation.within(r, c, c.anyHost ? STRONG : Scores.INFINITY)));
    }
    for (BundleReplica replica : places.facts.bundles.all()) {
      replica
          .address()
          .ifPresent(ip -> places.add(Colocation.within(ip, replica.container(), Scores.INFINITY)));
    }
  }

  private void pair(Constraint.Colocation c) {
    if (c.score().value() == 0) {
      return;
    }
    for (Resource dependent : find(c.dependent())) {
      for (Resource primary : find(c.with())) {
        places.add(
            new Colocation(
                c.id(),
                "colocation",
                dependent,
                role(c.dependent().role()),
                primary,
                role(c.with().role()),
                c.score().value(),
                c.nodeAttribute().isEmpty() ? Colocation.NODE_NAME : c.nodeAttribute(),
                c.influence().orElse(dependent.critical),
                c.position()));
      }
    }
  }

  private List<Resource> find(Constraint.Reference reference) {
    return places.facts.expand(reference.resource()).stream()
        .map(r -> reference.instance().map(number -> instance(r, number)).orElse(r))
        .toList();
  }

  private static Resource instance(Resource r, int number) {
    return r.children.stream()
        .filter(c -> r.isClone() && c.instance == number)
        .findFirst()
        .orElse(r);
  }

  /** The role "Started" matches every active role. */
  private static Optional<Role> role(Optional<Role> role) {
    return role.filter(r -> r != Role.STARTED);
  }

  private void sets(Constraint.ColocationSets constraint) {
    ResourceSet previous = null;
    for (ResourceSet set : constraint.sets()) {
      within(constraint, set);
      if (previous != null) {
        between(constraint, previous, set);
      }
      previous = set;
    }
  }

  private void within(Constraint.ColocationSets constraint, ResourceSet set) {
    int score = set.score().orElse(constraint.score()).value();
    List<Resource> members = places.facts.expand(set.members());
    if (score == 0 || !set.sequential()) {
      return;
    }
    for (int i = 1; i < members.size(); i++) {
      Resource member = members.get(i);
      Resource before = members.get(i - 1);
      if (score < 0) {
        for (Resource other : members.subList(0, i)) {
          add(constraint, member, set, other, set, score);
        }
      } else if (set.listedOrder()) {
        add(constraint, before, set, member, set, score);
      } else {
        add(constraint, member, set, before, set, score);
      }
    }
  }

  private void between(Constraint.ColocationSets constraint, ResourceSet from, ResourceSet to) {
    int score = constraint.score().value();
    List<Resource> dependents = places.facts.expand(from.members());
    List<Resource> primaries = places.facts.expand(to.members());
    if (score == 0 || dependents.isEmpty() || primaries.isEmpty()) {
      return;
    }
    List<Resource> lead = from.sequential() ? List.of(dependents.getFirst()) : dependents;
    List<Resource> tail = to.sequential() ? List.of(primaries.getLast()) : primaries;
    for (Resource dependent : lead) {
      for (Resource primary : tail) {
        add(constraint, dependent, from, primary, to, score);
      }
    }
  }

  private void add(
      Constraint.ColocationSets constraint,
      Resource dependent,
      ResourceSet dependentSet,
      Resource primary,
      ResourceSet primarySet,
      int score) {
    places.add(
        new Colocation(
            constraint.id(),
            "colocation",
            dependent,
            role(dependentSet.role()),
            primary,
            role(primarySet.role()),
            score,
            Colocation.NODE_NAME,
            constraint.influence().orElse(dependent.critical),
            constraint.position()));
  }
}
