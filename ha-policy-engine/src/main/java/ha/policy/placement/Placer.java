package ha.policy.placement;

import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Definitions;
import ha.model.ledger.PlacementMode;
import ha.model.plan.Meaning.NoQuorum;
import ha.model.plan.Reason;
import ha.policy.facts.BundleReplica;
import ha.policy.facts.ClusterOptions.PlacementStrategy;
import ha.policy.facts.ClusterOptions.QuorumPolicy;
import ha.policy.facts.HistoryReader;
import ha.policy.facts.Node;
import ha.policy.facts.RemoteStatus;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Phase: assigns a node to every resource. */
public final class Placer {
  private final Placements places;
  private final ColocationScores colocation;
  private final PreferenceMerger merger;
  private final ClonePlacer clones;
  private final Promotion promotion;

  /** The volumes whose promotion waits for their VMs, with their own scores. */
  private final Map<Resource, Scores> following = new HashMap<>();

  private Placer(Placements places) {
    this.places = places;
    this.colocation = new ColocationScores(places);
    this.merger = new PreferenceMerger(places);
    this.clones = new ClonePlacer(places, this, merger);
    this.promotion = new Promotion(places, colocation, merger, this::withdraw);
  }

  public static void placeAll(Placements places, VmHints hints) {
    Placer placer = new Placer(places);
    if (places.facts.options.strategy() != PlacementStrategy.DEFAULT) {
      PlacementSorting.sort(places, placer.merger);
    }
    for (Resource r : places.resources) {
      if (r.isConnection()) {
        placer.place(r, r.partialTarget);
      }
    }
    Definitions definitions = places.facts.definitions;
    if (!definitions.vms().isEmpty() && PlacementMode.of(definitions) != PlacementMode.GENERIC) {
      VmPlacement vms = new VmPlacement(places, placer, hints);
      places.vms = vms;
      places.vmSteps = vms.steps();
    }
    for (Resource r : places.resources) {
      placer.place(r, null);
    }
    for (Resource r : places.facts.primitives) {
      placer.settle(r, places.of(r));
    }
  }

  /** Determines the next role and whether a migration continues, after all nodes are assigned. */
  private void settle(Resource r, Place place) {
    Node node = place.assigned;
    if (place.next.isEmpty()) {
      place.setNextRole(
          node == null ? Role.STOPPED : r.startedRole(),
          Reason.of(
              "placement",
              node == null ? r.label() + " has no node" : r.base() + " is assigned to " + node));
    }
    boolean demoted =
        !places.facts.quorate
            && places.facts.options.quorumPolicy() == QuorumPolicy.DEMOTE
            && place.becomes(Role.PROMOTED)
            && r.role.ofPromotable()
            && r.requires != Resource.Requires.NOTHING;
    if (demoted) {
      place.setNextRole(Role.UNPROMOTED, Reason.of("quorum", NoQuorum.DEMOTED));
    }
    place.migratesOn =
        r.partialTarget != null
            && r.active.size() <= (r.partialSent ? 2 : 1)
            && r.partialTarget == node
            && r.partialSource == r.current()
            && r.liveMigration
            && !r.failed;
  }

  /** Places the resource's dependencies, then the resource. */
  @Nullable Node place(Resource r, @Nullable Node preferred) {
    Resource parent = r.parent;
    if (parent != null && !places.of(parent).assigning && places.of(r).provisional) {
      place(parent, preferred);
    }
    if (!places.of(r).provisional) {
      return places.placeOf(r);
    }
    if (places.of(r).assigning) {
      return null;
    }
    places.of(r).assigning = true;
    Node place =
        switch (r.variant) {
          case PRIMITIVE -> placePrimitive(r, preferred);
          case GROUP -> placeGroup(r, preferred);
          case CLONE -> placeClone(r);
          case BUNDLE -> placeBundle(r);
        };
    places.of(r).assigning = false;
    return place;
  }

  private @Nullable Node placeGroup(Resource group, @Nullable Node preferred) {
    for (Resource member : group.children) {
      place(member, preferred);
    }
    places.of(group).provisional = false;
    return places.placeOf(group);
  }

  private @Nullable Node placeClone(Resource clone) {
    if (clone.promotable) {
      promotion.addScores(clone);
    }
    distribute(clone);
    KeepInstancesInPlace.keep(places, clone);
    places.of(clone).provisional = false;
    if (clone.promotable && !following.containsKey(clone)) {
      promotion.choose(clone, places.scores(clone), _ -> false, null);
    }
    return null;
  }

  /** Places the replicas, and returns the nodes on which each volume could be promoted. */
  Map<Resource, Map<Node, Integer>> placeReplicas(
      List<Resource> volumes, Predicate<Resource> isVm) {
    volumes.forEach(volume -> following.put(volume, places.scores(volume).workingCopy()));
    Map<Resource, Map<Node, Integer>> promotable = new HashMap<>();
    for (Resource volume : volumes) {
      place(volume, null);
      Scores scores = following.getOrDefault(volume, places.scores(volume));
      promotable.put(volume, promotion.candidates(volume, scores, isVm.or(following::containsKey)));
    }
    return promotable;
  }

  /** Promotes the volume on the node of its VMs, after the volumes that it depends on. */
  void promote(Resource volume, Map<Resource, Node> nodes, Predicate<Resource> isVm) {
    Scores own = following.remove(volume);
    if (own != null) {
      places.of(volume).colocatedWith.forEach(c -> promote(c.primary(), nodes, isVm));
      promotion.choose(volume, own, isVm, nodes.get(volume));
    }
  }

  /** Applies the colocations of a primitive, and the preferences of its dependents. */
  void followAllExcept(Resource r, List<Colocation> exceptions) {
    for (Colocation c : Colocations.of(places, r)) {
      if (!exceptions.contains(c)) {
        follow(r, c);
      }
    }
    merger.addDependents(r, false);
    if (places.of(r).becomes(Role.STOPPED)) {
      banEverywhere(r, places.next(r).why());
    }
  }

  /** Ends the placement of a typed VM. It gets no node if it must stop, or is left alone. */
  void assign(Resource vm, @Nullable Node node) {
    if (!settlesWithoutChoice(vm)) {
      run(vm, places.of(vm).becomes(Role.STOPPED) ? null : node);
    }
    places.of(vm).provisional = false;
  }

  private @Nullable Node placeBundle(Resource bundle) {
    distribute(bundle);
    for (BundleReplica replica : places.facts.bundles.of(bundle)) {
      replica.address().ifPresent(address -> place(address, null));
      replica
          .connection()
          .ifPresent(connection -> {
            withHost(connection, replica.container());
            place(connection, null);
          });
      replica.child().ifPresent(child -> placeChild(child, replica.guest().orElse(null)));
    }
    for (Resource part : bundle.children) {
      place(part, null);
    }
    places.of(bundle).provisional = false;
    return null;
  }

  private void distribute(Resource whole) {
    for (Colocation c : Colocations.of(places, whole)) {
      place(c.primary(), null);
    }
    merger.addDependents(whole, true);
    clones.distribute(whole);
  }

  /** The connection to a container on a remote node runs with that node's own connection. */
  private void withHost(Resource connection, Resource container) {
    Node host = places.assigned(container);
    if (host != null) {
      host.connection.ifPresent(
          outer -> places.add(Colocation.within(connection, outer, Scores.INFINITY)));
    }
  }

  /** An instance of a bundle's child always belongs in its own container. */
  private void placeChild(Resource child, @Nullable Node guest) {
    Resource clone = child.cloneOf().orElse(child);
    places.of(clone).assigning = true;
    place(child, guest);
    places.of(clone).assigning = false;
  }

  private @Nullable Node placePrimitive(Resource r, @Nullable Node preferred) {
    followAllExcept(r, List.of());
    Node wanted = preferred;
    if (places.facts.options.strategy() != PlacementStrategy.DEFAULT) {
      Node roomiest = CapacityBans.banWhereTooMuch(places, r);
      wanted = preferred == null ? roomiest : preferred;
    }
    choose(r, wanted);
    boolean comesUp = places.assigned(r) != null && !places.of(r).becomes(Role.STOPPED);
    RemoteStatus.placed(r, comesUp);
    places.of(r).provisional = false;
    return places.assigned(r);
  }

  private void follow(Resource r, Colocation c) {
    boolean mayYield = c.ofPromoted() || (c.score() < 0 && c.score() > -Scores.INFINITY);
    place(c.primary(), null);
    Scores scores = places.scores(r);
    Scores before = mayYield ? scores.copy() : scores;
    colocation.follow(r, c);
    if (mayYield && !ColocationScores.anyAvailable(places, scores)) {
      String text = "colocation " + c.id() + " is ignored because it would exclude every node";
      Reason yields = Reason.of("colocation", text).by(c.id(), c.position());
      scores.adopt(before, (node, difference) -> yields.scoring(difference));
    }
  }

  private void banEverywhere(Resource r, Reason why) {
    Reason scored = why.scoring(Score.MINUS_INFINITY);
    for (Node node : places.facts.nodes) {
      if (places.allows(r, node)) {
        places.ban(r, node, scored);
      }
    }
  }

  private Reason leftAlone(Resource r) {
    if (r.held != null) {
      return r.held;
    }
    if (r.blocked) {
      return r.whyBlocked();
    }
    if (places.facts.nothingToFenceWith) {
      return Reason.of("no-fence-device", "fencing is enabled, but no fence device is configured");
    }
    String why = r.maintenance ? "maintenance" : "unmanaged";
    return Reason.of(why, r.base() + (r.maintenance ? " is in maintenance" : " is unmanaged"));
  }

  private void choose(Resource r, @Nullable Node preferred) {
    if (!settlesWithoutChoice(r)) {
      Node best = arrives(places, r) ? r.partialTarget : best(r, preferred);
      boolean usable =
          best != null
              && places.score(r, best) >= 0
              && (best.availableFor(r) || best.kind == Node.Kind.GUEST);
      run(r, usable ? best : null);
    }
  }

  /** Handles a resource whose node is not a matter of choice, and returns whether it is one. */
  private boolean settlesWithoutChoice(Resource r) {
    if (!r.managed) {
      places.of(r).setNextRole(r.role, leftAlone(r));
      if (r.orphan && r.cloneOf().isPresent()) {
        places.of(r).assigned = r.current(); // a surplus instance uses no capacity
      } else {
        give(places, r, r.current());
      }
      Node target = r.heldFor == null ? null : places.facts.node(r.heldFor.target());
      if (target != null && target != r.current()) {
        places.room(target).take(r.utilization);
      }
      return true;
    }
    if (places.facts.options.stopAll()) {
      String why = "stop-all-resources is set";
      places.of(r).setNextRole(Role.STOPPED, Reason.of("stop-all-resources", why));
      return true;
    }
    return false;
  }

  private void run(Resource r, @Nullable Node node) {
    if (node != null) {
      give(places, r, node);
    } else if (!places.of(r).becomes(Role.STOPPED)) {
      places
          .of(r)
          .setNextRole(Role.STOPPED, Reason.of("no-node", r.label() + " cannot run on any node"));
    }
  }

  /**
   * Whether a live migration in progress may finish even if another node is now better. The
   * resource can then migrate again. Aborting would require a restart, which is what Pacemaker
   * does.
   */
  static boolean arrives(Placements places, Resource r) {
    Node target = r.partialTarget;
    return target != null
        && !HistoryReader.isPacemakers(target.attributes)
        && target.available()
        && r.liveMigration
        && !r.failed
        && places.score(r, target) >= 0;
  }

  private @Nullable Node best(Resource r, @Nullable Node preferred) {
    Node current = r.current();
    Node best = NodeComparator.best(places, r, current);
    if (best == null) {
      return null;
    }
    if (preferred != null && places.allows(r, preferred)) {
      int score = places.score(r, preferred);
      boolean good =
          score >= 0
              && preferred.availableFor(r)
              && (!best.availableFor(r) || score >= places.score(r, best));
      if (good) {
        return preferred;
      }
    }
    boolean settled =
        current != null
            && current.availableFor(r)
            && best.availableFor(r)
            && places.score(r, best) > 0
            && places.score(r, current) == places.score(r, best)
            && !(r.unique && r.cloneOf().isPresent());
    return settled ? current : best;
  }

  private static void give(Placements places, Resource r, @Nullable Node node) {
    places.of(r).assigned = node;
    if (node != null) {
      places.room(node).take(r.utilization);
    }
  }

  /** Revokes an assignment and stops the resource. */
  private void withdraw(Resource r, Reason why) {
    unplace(r);
    places.of(r).provisional = false;
    places.of(r).setNextRole(Role.STOPPED, why);
  }

  /** Revokes an assignment so that the resource can be placed again. */
  void unplace(Resource r) {
    if (!r.isPrimitive()) {
      r.children.forEach(this::unplace);
    }
    Node node = places.assigned(r);
    if (node != null) {
      places.room(node).give(r.utilization);
      places.of(r).assigned = null;
    }
    places.of(r).provisional = true;
  }
}
