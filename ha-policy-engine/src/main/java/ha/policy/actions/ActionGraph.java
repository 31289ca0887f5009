package ha.policy.actions;

import ha.model.Role;
import ha.model.definition.SourcePosition;
import ha.model.plan.Reason;
import ha.policy.facts.DecisionFacts;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.placement.Placements;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All actions that were thought of, and how they hang together. */
public final class ActionGraph {
  public final Placements places;
  public final DecisionFacts facts;
  public final Redefinitions redefinitions;

  /** What moves live. */
  public final Set<Resource> migrating = new LinkedHashSet<>();

  /** By the resource's index, why it loses its place after all. */
  private final @Nullable Reason[] withdrawn;

  private final List<Action> actions = new ArrayList<>();

  /** By the resource's index. */
  private final List<ResourceActions> byResource = new ArrayList<>();

  public ActionGraph(Placements places) {
    this.places = places;
    this.facts = places.facts;
    this.withdrawn = new Reason[facts.all.size()];
    this.redefinitions = new Redefinitions(facts.repeated);
  }

  /** Takes its place from a resource that cannot run there after all. */
  public void withdraw(Resource r, Reason why) {
    withdrawn[r.index] = why;
  }

  /** Requires a restart. It has an effect only before the resource's actions are created. */
  public void restart(Resource r, Reason why) {
    redefinitions.restarts.putIfAbsent(r, why);
  }

  /** The node that the resource is given; null if it is given none. */
  public @Nullable Node assigned(Resource r) {
    return withdrawn[r.index] == null ? places.assigned(r) : null;
  }

  /** The role that a primitive is to have. */
  public Role nextRole(Resource r) {
    return withdrawn[r.index] == null ? places.next(r).role() : Role.STOPPED;
  }

  public Reason nextRoleReason(Resource r) {
    Reason why = withdrawn[r.index];
    return why == null ? places.next(r).why() : why;
  }

  /** Where a resource will be: of a group where its first placed member will be. */
  public @Nullable Node placeOf(Resource r) {
    for (Resource part : r.primitives()) {
      Node place = assigned(part);
      if (place != null) {
        return place;
      }
    }
    return null;
  }

  /** Where the container of a connection is, if that has no address of its own. */
  public Optional<Node> hostOf(Resource connection) {
    return connection.isConnection()
        ? connection
            .container
            .filter(Resource::inBundle)
            .map(c -> assigned(c) == null ? c.current() : assigned(c))
        : Optional.empty();
  }

  /** In the order in which they were made. */
  public List<Action> actions() {
    return actions;
  }

  /** Every action of the resource that was thought of, in the order in which they were made. */
  public List<Action> actions(Resource r) {
    return of(r).all;
  }

  /** The resource's actions for this operation that do not recur, as they are at this moment. */
  public List<Action> actions(Resource r, String operation) {
    return List.copyOf(of(r).once(operation));
  }

  /** The same of several resources, one after the other. */
  public List<Action> actions(List<Resource> resources, String operation) {
    List<Action> all = new ArrayList<>();
    for (Resource r : resources) {
      all.addAll(of(r).once(operation));
    }
    return all;
  }

  /** Those with which the operation is complete: of what has parts, a milestone. */
  public List<Action> ends(Resource r, String operation) {
    return actions(r, r.isPrimitive() ? operation : Milestones.end(operation));
  }

  /** Where the resource is going to be looked for: it may be found. */
  public List<Action> probes(Resource r) {
    return actions(r, "monitor").stream().filter(probe -> probe.required).toList();
  }

  /** The first such action, on the node where one is given. */
  public @Nullable Action action(Resource r, String operation, @Nullable Node node) {
    return of(r).action(operation, node);
  }

  private ResourceActions of(Resource r) {
    while (byResource.size() <= r.index) {
      byResource.add(new ResourceActions());
    }
    return byResource.get(r.index);
  }

  /** The resource's operation on the node, made if it was not there. */
  public Action operation(Resource r, String operation, @Nullable Node node) {
    return operation(r, operation, Duration.ZERO, node);
  }

  /** The same for an operation that recurs. */
  public Action operation(Resource r, String operation, Duration interval, @Nullable Node node) {
    Action there = of(r).operation(operation, interval, node);
    return there != null ? there : make(Action.Kind.OPERATION, r, operation, interval, node);
  }

  /** A point in the life of a group or clone, made if it was not there. */
  public Action milestone(Resource r, String name) {
    Action there = action(r, name, null);
    return there != null ? there : make(Action.Kind.MILESTONE, r, name, Duration.ZERO, null);
  }

  /** The milestone at which the operation is complete for all parts. */
  public Action end(Resource whole, String operation) {
    return milestone(whole, Milestones.end(operation));
  }

  /** The milestone at which everybody was told that the operation is complete. */
  public Action notified(Resource clone, String operation) {
    return milestone(clone, Milestones.notified(operation));
  }

  /**
   * An operation that will not be done, made where there is none, so that what would wait for it is
   * known.
   */
  void placeholder(Resource r, String operation) {
    if (action(r, operation, null) == null) {
      make(Action.Kind.OPERATION, r, operation, Duration.ZERO, null).dropped = true;
    }
  }

  public Action make(
      Action.Kind kind,
      @Nullable Resource r,
      String operation,
      Duration interval,
      @Nullable Node node) {
    Action action = new Action(actions.size(), kind, r, operation, interval, node);
    actions.add(action);
    if (r != null) {
      of(r).add(action);
    }
    return action;
  }

  /** Orders two actions. */
  public void order(Action first, Action then, Ordering.Flag... flags) {
    order(first, then, "", SourcePosition.NONE, flags);
  }

  /** Orders each of the first before each of the others. */
  public void order(List<Action> firsts, List<Action> thens, Ordering.Flag... flags) {
    order(firsts, thens, "", SourcePosition.NONE, flags);
  }

  /** The same because a definition says so. */
  public void order(
      List<Action> firsts,
      List<Action> thens,
      String definition,
      SourcePosition position,
      Ordering.Flag... flags) {
    for (int i = 0; i < firsts.size(); i++) {
      for (int j = 0; j < thens.size(); j++) {
        order(firsts.get(i), thens.get(j), definition, position, flags);
      }
    }
  }

  /** Orders two actions because a definition says so. */
  public void order(
      Action first,
      Action then,
      String definition,
      SourcePosition position,
      Ordering.Flag... flags) {
    if (first == then) {
      return;
    }
    Ordering ordering = new Ordering(first, then, flags, definition, position);
    first.outgoing.add(ordering);
    then.incoming.add(ordering);
  }

  /** Takes an ordering back. */
  public void waive(Ordering ordering) {
    ordering.first.outgoing.remove(ordering);
    ordering.then.incoming.remove(ordering);
  }
}
