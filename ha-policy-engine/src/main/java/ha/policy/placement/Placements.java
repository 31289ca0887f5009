package ha.policy.placement;

import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint.Discovery;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.plan.Reason;
import ha.model.snapshot.OperationRecord;
import ha.policy.facts.DecisionFacts;
import ha.policy.facts.NextRole;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import ha.policy.vms.VmLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The result of the placement stage: each resource's node, role and scores. */
public final class Placements {
  public final DecisionFacts facts;

  /** Top-level resources in placement order. */
  public final List<Resource> resources;

  public final List<Colocation> colocations = new ArrayList<>();

  /** History that placement found to be obsolete. */
  public final List<DecisionFacts.Obsolete> obsolete = new ArrayList<>();

  public final Handovers handovers;

  /** Null if the typed VMs have no placement of their own. */
  @Nullable VmPlacement vms;

  VmSteps vmSteps = VmSteps.NONE;

  private final List<Place> places;
  private final List<NodeCapacity> rooms;
  private final Map<Node, Map<String, List<OperationRecord>>> histories = new HashMap<>();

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

  /** Leaves a rule between typed VMs to their placement. Only a ban still orders actions. */
  void handOver(Colocation rule) {
    of(rule.dependent()).colocatedWith.remove(rule);
    of(rule.primary()).dependents.remove(rule);
    if (rule.mandatory()) {
      colocations.remove(rule);
    }
  }

  /** The operations of a resource on a node. The index saves a scan of the history for each VM. */
  List<OperationRecord> historyOf(Resource r, Node node) {
    return histories
        .computeIfAbsent(
            node,
            _ -> node.history().stream().collect(Collectors.groupingBy(op -> op.resource().base())))
        .getOrDefault(r.id.base(), List.of());
  }

  public VmSteps vmSteps() {
    return vmSteps;
  }

  public Optional<VmLayout> vmLayout() {
    return Optional.ofNullable(vms).map(VmPlacement::layout);
  }

  /** The rule, capacity or priority for which a typed VM leaves its node. */
  public Optional<Reason> whyLeaves(Resource r) {
    return Optional.ofNullable(of(r).leaves);
  }

  /** The resource's assigned node, or null. */
  public @Nullable Node assigned(Resource r) {
    return of(r).assigned;
  }

  /** The planned node of a resource. For a group, that of its first placed member. */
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

  /** The next role of a primitive. Always present after placement. */
  public NextRole next(Resource primitive) {
    return of(primitive).next.orElseThrow();
  }

  /** The next role, if it is already decided. */
  Optional<Role> nextRole(Resource r) {
    return of(r).next.map(NextRole::role);
  }

  Scores scores(Resource r) {
    return of(r).scores;
  }

  void ban(Resource r, Node node, Reason why) {
    Reason scored = why.score().isPresent() ? why : why.scoring(Score.MINUS_INFINITY);
    scores(r).add(node.index, -Scores.INFINITY, scored);
  }

  /** Bans the resource and all its descendants. */
  void banWhole(Resource r, Node node, Reason why) {
    ban(r, node, why);
    for (Resource child : r.children) {
      banWhole(child, node, why);
    }
  }

  /** Whether the node is allowed for the resource, regardless of its score. */
  public boolean allows(Resource r, Node node) {
    return scores(r).allows(node.index);
  }

  /** The resource's score on the node; −INFINITY if the node is not allowed. */
  public int score(Resource r, Node node) {
    return scores(r).get(node.index);
  }

  /** The reasons for the score, in the order added. */
  public List<Reason> contributions(Resource r, Node node) {
    return scores(r).contributions(node.index);
  }

  /** Whether the resource is probed on the node. */
  public boolean discovers(Resource r, Node node) {
    Discovery discovery = scores(r).discovery(node.index);
    boolean exclusive = of(r).exclusiveDiscovery || of(r.top()).exclusiveDiscovery;
    return exclusive
        ? allows(r, node) && discovery == Discovery.EXCLUSIVE
        : discovery != Discovery.NEVER;
  }

  /** The highest planned role of the resource or its descendants. */
  Role plannedRole(Resource r) {
    return r.isPrimitive()
        ? nextRole(r).orElse(Role.STOPPED)
        : r.children.stream().map(this::plannedRole).max(Role::compareTo).orElse(Role.STOPPED);
  }

  /** The instance's current node, if its own score and the clone's allow it to stay. */
  @Nullable Node home(Resource instance, Resource clone) {
    Node node = instance.current();
    boolean stays =
        node != null
            && scores(instance).get(node.index) >= 0
            && scores(clone).get(node.index) > -Scores.INFINITY;
    return stays ? node : null;
  }

  /** The active node. If there are several, the source of a continuing migration or the first. */
  public @Nullable Node current(Resource r) {
    return r.partialTarget == null || of(r).migratesOn ? r.current() : r.firstActive();
  }

  /** The target of a live migration that is in progress and will continue. */
  public @Nullable Node arrivingAt(Resource r) {
    return of(r).migratesOn ? r.partialTarget : null;
  }

  /** False after an aborted migration, because either node may have a partial copy. */
  public boolean mayMigrate(Resource r) {
    return r.liveMigration && !of(r).cold && (r.partialTarget == null || of(r).migratesOn);
  }

  /** Whether a move override on the resource or an ancestor causes this move. */
  public boolean isMovedByOverride(Resource r, Node from, Node to) {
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
