package ha.policy.placement;

import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint.Discovery;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.plan.Reason;
import ha.policy.facts.DecisionFacts;
import ha.policy.facts.NextRole;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where each resource will be. */
public final class Placements {
  public final DecisionFacts facts;

  /** Outermost resources in the order in which they are placed. */
  public final List<Resource> resources;

  public final List<Colocation> colocations = new ArrayList<>();

  /** What nodes need not remember any longer, now that it was looked at. */
  public final List<DecisionFacts.Obsolete> obsolete = new ArrayList<>();

  public final Handovers handovers;

  private final List<Place> places;
  private final List<NodeCapacity> rooms;

  public Placements(DecisionFacts facts) {
    this.facts = facts;
    this.resources = new ArrayList<>(facts.resources);
    this.places = facts.all.stream().map(Place::new).toList();
    this.handovers = new Handovers(this);
    this.rooms = facts.nodes.stream().map(NodeCapacity::new).toList();
  }

  Place of(Resource r) {
    return places.get(r.index);
  }

  NodeCapacity room(Node node) {
    return rooms.get(node.index);
  }

  void add(Colocation colocation) {
    colocations.add(colocation);
    of(colocation.dependent()).colocatedWith.addFirst(colocation);
    of(colocation.primary()).dependents.addFirst(colocation);
  }

  /** The node that the resource is given; null if it is given none. */
  public @Nullable Node assigned(Resource r) {
    return of(r).assigned;
  }

  /** Where a resource will be: of a group where its first placed member will be. */
  @Nullable Node placeOf(Resource r) {
    if (r.isPrimitive()) {
      return assigned(r);
    }
    for (Resource child : r.children) {
      Node place = placeOf(child);
      if (place != null) {
        return place;
      }
    }
    return null;
  }

  /** The instance of the clone that will be on the node. */
  @Nullable Resource instanceOn(Resource clone, Node node) {
    for (Resource instance : clone.copies()) {
      if (placeOf(instance) == node) {
        return instance;
      }
    }
    return null;
  }

  /** The role to come of a primitive: each has one when placement is over. */
  public NextRole next(Resource primitive) {
    return of(primitive).next.orElseThrow();
  }

  /** The role to come, as far as it is decided. */
  Optional<Role> nextRole(Resource r) {
    return of(r).next.map(NextRole::role);
  }

  Scores scores(Resource r) {
    return of(r).scores;
  }

  /** Rules a node out for the resource. */
  void ban(Resource r, Node node, Reason why) {
    Reason scored = why.score().isPresent() ? why : why.scoring(Score.MINUS_INFINITY);
    scores(r).add(node.index, -Scores.INFINITY, scored);
  }

  /** The same with all its parts. */
  void banWhole(Resource r, Node node, Reason why) {
    ban(r, node, why);
    for (Resource child : r.children) {
      banWhole(child, node, why);
    }
  }

  /** Whether the resource may have the node, however much it wants that. */
  public boolean allows(Resource r, Node node) {
    return scores(r).allows(node.index);
  }

  /** How much the resource wants the node; −INFINITY if it may not have it. */
  public int score(Resource r, Node node) {
    return scores(r).get(node.index);
  }

  /** What contributed to that, in the order added. */
  public List<Reason> contributions(Resource r, Node node) {
    return scores(r).contributions(node.index);
  }

  /** Whether the resource is looked for on the node. */
  public boolean discovers(Resource r, Node node) {
    Discovery discovery = scores(r).discovery(node.index);
    boolean exclusive = of(r).exclusiveDiscovery || of(r.top()).exclusiveDiscovery;
    return exclusive
        ? allows(r, node) && discovery == Discovery.EXCLUSIVE
        : discovery != Discovery.NEVER;
  }

  /** The greatest role that it, or a part of it, will have. */
  Role plannedRole(Resource r) {
    return r.isPrimitive()
        ? nextRole(r).orElse(Role.STOPPED)
        : r.children.stream().map(this::plannedRole).max(Role::compareTo).orElse(Role.STOPPED);
  }

  /** The node where this instance runs, if neither it nor its clone has anything against that. */
  @Nullable Node home(Resource instance, Resource clone) {
    Node node = instance.current();
    boolean stays =
        node != null
            && scores(instance).get(node.index) >= 0
            && scores(clone).get(node.index) > -Scores.INFINITY;
    return stays ? node : null;
  }

  /**
   * The node it is active on; of several the source of a migration that goes on, else the first.
   */
  public @Nullable Node current(Resource r) {
    return r.partialTarget == null || of(r).migratesOn ? r.current() : r.firstActive();
  }

  /** Where a live migration arrives that has begun and goes on. */
  public @Nullable Node arrivingAt(Resource r) {
    return of(r).migratesOn ? r.partialTarget : null;
  }

  /** Where one cannot go on, half of the resource may be anywhere. */
  public boolean mayMigrate(Resource r) {
    return r.liveMigration && (r.partialTarget == null || of(r).migratesOn);
  }

  /** Whether an operator's order for it, or for what it is in, drives it that way. */
  public boolean isOrdered(Resource r, Node from, Node to) {
    return Stream.iterate(r, Objects::nonNull, level -> level.parent)
        .anyMatch(level -> ordered(level, from) < 0 || ordered(level, to) > 0);
  }

  private int ordered(Resource r, Node node) {
    return scores(r).contributions(node.index).stream()
        .filter(c -> c.definition().filter(Move::isKey).isPresent())
        .flatMap(c -> c.score().stream())
        // An evacuation has a finite score, and no administrator has requested it.
        .filter(score -> score.isInfinite() || score.isMinusInfinite())
        .mapToInt(Score::value)
        .sum();
  }
}
