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

/** All candidate actions and the orderings between them. */
public final class ActionGraph {
  public final Placements places;
  public final DecisionFacts facts;
  public final ParameterChangeActions redefinitions;

  /** The resources that migrate live. */
  public final Set<Resource> migrating = new LinkedHashSet<>();

  /** The reason why a resource's placement was revoked, by resource index. */
  private final @Nullable Reason[] withdrawn;

  private final List<Action> actions = new ArrayList<>();

  /** By the resource's index. */
  private final List<ResourceActions> byResource = new ArrayList<>();

  public ActionGraph(Placements places) {
    this.places = places;
    this.facts = places.facts;
    this.withdrawn = new Reason[facts.all.size()];
    this.redefinitions = new ParameterChangeActions(facts.repeated);
  }

  /** Revokes the placement of a resource that turns out to be unable to run there. */
  public void withdraw(Resource r, Reason why) {
    withdrawn[r.index] = why;
  }

  /** Requires a restart. It has an effect only before the resource's actions are created. */
  public void restart(Resource r, Reason why) {
    redefinitions.restarts.putIfAbsent(r, why);
  }

  /** The resource's assigned node, or null. */
  public @Nullable Node assigned(Resource r) {
    return withdrawn[r.index] == null ? places.assigned(r) : null;
  }

  /** The planned role of a primitive. */
  public Role nextRole(Resource r) {
    return withdrawn[r.index] == null ? places.next(r).role() : Role.STOPPED;
  }

  public Reason nextRoleReason(Resource r) {
    Reason why = withdrawn[r.index];
    return why == null ? places.next(r).why() : why;
  }

  /** The planned node of a resource. For a group, that of its first placed member. */
  public @Nullable Node placeOf(Resource r) {
    for (Resource part : r.primitives()) {
      Node place = assigned(part);
      if (place != null) {
        return place;
      }
    }
    return null;
  }

  /** The host of a bundle connection's container, used if the container has no address. */
  public Optional<Node> hostOf(Resource connection) {
    return connection.isConnection()
        ? connection
            .container
            .filter(Resource::inBundle)
            .map(c -> assigned(c) == null ? c.current() : assigned(c))
        : Optional.empty();
  }

  /** All actions in creation order. */
  public List<Action> actions() {
    return actions;
  }

  /** The resource's actions in creation order. */
  public List<Action> actions(Resource r) {
    return of(r).all;
  }

  /** A snapshot of the resource's non-recurring actions for this operation. */
  public List<Action> actions(Resource r, String operation) {
    return List.copyOf(of(r).once(operation));
  }

  /** The non-recurring actions of several resources, concatenated. */
  public List<Action> actions(List<Resource> resources, String operation) {
    List<Action> all = new ArrayList<>();
    for (Resource r : resources) {
      all.addAll(of(r).once(operation));
    }
    return all;
  }

  /** The actions that complete the operation. For a collective resource, this is a milestone. */
  public List<Action> ends(Resource r, String operation) {
    return actions(r, r.isPrimitive() ? operation : Milestones.end(operation));
  }

  /** The required probes, any of which may find the resource active. */
  public List<Action> probes(Resource r) {
    return actions(r, "monitor").stream().filter(probe -> probe.required).toList();
  }

  /** The first non-recurring action for the operation. A null node matches any node. */
  public @Nullable Action action(Resource r, String operation, @Nullable Node node) {
    return of(r).action(operation, node);
  }

  private ResourceActions of(Resource r) {
    while (byResource.size() <= r.index) {
      byResource.add(new ResourceActions());
    }
    return byResource.get(r.index);
  }

  /** Gets or creates the resource's operation on the node. */
  public Action operation(Resource r, String operation, @Nullable Node node) {
    return operation(r, operation, Duration.ZERO, node);
  }

  /** Gets or creates an operation with an interval. */
  public Action operation(Resource r, String operation, Duration interval, @Nullable Node node) {
    Action there = of(r).operation(operation, interval, node);
    return there != null ? there : make(Action.Kind.OPERATION, r, operation, interval, node);
  }

  /** Gets or creates a milestone of a group or clone. */
  public Action milestone(Resource r, String name) {
    Action there = action(r, name, null);
    return there != null ? there : make(Action.Kind.MILESTONE, r, name, Duration.ZERO, null);
  }

  /** The milestone at which the operation is complete for all parts. */
  public Action end(Resource whole, String operation) {
    return milestone(whole, Milestones.end(operation));
  }

  /** The milestone at which all post-notifications for the operation are complete. */
  public Action notified(Resource clone, String operation) {
    return milestone(clone, Milestones.notified(operation));
  }

  /** Creates a dropped operation if none exists, so that orderings can refer to it. */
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

  /** Orders each of {@code firsts} before each of {@code thens}. */
  public void order(List<Action> firsts, List<Action> thens, Ordering.Flag... flags) {
    order(firsts, thens, "", SourcePosition.NONE, flags);
  }

  /** Orders two lists of actions and records the definition that requires it. */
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

  /** Orders two actions and records the definition that requires it. */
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

  /** Removes an ordering. */
  public void waive(Ordering ordering) {
    ordering.first.outgoing.remove(ordering);
    ordering.then.incoming.remove(ordering);
  }
}
