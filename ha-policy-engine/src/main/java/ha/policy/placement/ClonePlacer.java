package ha.policy.placement;

import ha.model.plan.Meaning;
import ha.model.plan.Meaning.Sentence;
import ha.model.plan.Reason;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Distributes a clone's instances. Running instances stay, and the others fill free slots. */
record ClonePlacer(Placements places, Placer placer, PreferenceMerger merger) {

  void distribute(Resource clone) {
    int available = 0;
    for (Node node : places.facts.nodes) {
      places.of(clone).instancesOn[node.index] = 0;
      if (places.allows(clone, node) && node.availableFor(clone)) {
        available++;
      }
    }
    places.of(clone).fewerThanNodes = clone.limits.all() < available;
    int fairShare = available == 0 ? 1 : Math.max(1, clone.limits.all() / available);
    List<Resource> instances = new ArrayList<>(clone.copies());
    instances.sort(new InstanceComparator(places, clone, merger));
    List<Resource> stuck = instances.stream().filter(ClonePlacer::stuck).toList();

    int placed = 0;
    for (Resource instance : instances) {
      Node home = placed < clone.limits.all() ? home(clone, instance, fairShare) : null;
      if (home != null && placeInstance(clone, instance, home, stuck) != null) {
        placed += counts(instance);
      }
    }
    for (Resource instance : instances) {
      if (!places.of(instance).provisional) {
        continue;
      }
      if (placed >= clone.limits.all()) {
        Reason full =
            Reason.of(
                "clone-max",
                clone
                    + " already has the maximum number of instances ("
                    + clone.limits.all()
                    + ")");
        places.facts.nodes.forEach(node -> places.banWhole(instance, node, full));
      }
      if (placeInstance(clone, instance, null, stuck) != null) {
        placed += counts(instance);
      }
    }
  }

  /** A surplus instance counts toward the limits only if it is blocked. */
  private static int counts(Resource instance) {
    return instance.orphan && instance.primitives().stream().noneMatch(p -> p.blocked) ? 0 : 1;
  }

  /** Whether part of the instance is active and cannot move, being blocked or unmanaged. */
  private static boolean stuck(Resource instance) {
    return counts(instance) > 0
        && instance.primitives().stream().anyMatch(p -> !p.managed && p.isActive());
  }

  /** The node where an instance runs and may stay. */
  private @Nullable Node home(Resource clone, Resource instance, int fairShare) {
    Node node = instance.current();
    if (node == null
        || !places.of(instance).provisional
        || instance.anyFailed()
        || !node.availableFor(clone)) {
      return null;
    }
    boolean room =
        places.score(clone, node) >= 0 && places.of(clone).instancesOn[node.index] < fairShare;
    return room ? node : null;
  }

  private @Nullable Node placeInstance(
      Resource clone, Resource instance, @Nullable Node home, List<Resource> stuck) {
    if (!places.of(instance).provisional || places.of(instance).assigning) {
      return null;
    }
    if (home != null && places.score(instance, home) < 0) {
      return null;
    }
    for (Node node : places.facts.nodes) {
      Meaning obstacle = obstacle(clone, instance, node, stuck);
      if (obstacle != null) {
        ban(instance, node, obstacle);
      }
    }
    List<Scores> before = home == null ? List.of() : save(instance);
    places.of(instance).attempts++;
    Node chosen = placer.place(instance, home);
    if (home != null && chosen != null && chosen != home) {
      placer.unplace(instance);
      restore(instance, before);
      return null;
    }
    if (chosen != null) {
      places.of(clone).instancesOn[chosen.index] += counts(instance);
    }
    return chosen;
  }

  private @Nullable Meaning obstacle(
      Resource clone, Resource instance, Node node, List<Resource> stuck) {
    if (instance.orphan) {
      return new Sentence(
          instance.base() + " has more instances than configured (" + clone.limits.all() + ")");
    }
    if (!node.availableFor(clone)) {
      return node.unavailability().orElseThrow();
    }
    if (places.score(clone, node) < 0) {
      return new Sentence(clone + " must not run on " + node);
    }
    boolean full =
        places.of(clone).instancesOn[node.index] + held(instance, node, stuck)
            >= clone.limits.perNode();
    return full
        ? new Sentence(
            node
                + " already has the maximum number of instances of "
                + clone
                + " ("
                + clone.limits.perNode()
                + ")")
        : null;
  }

  /** The number of slots on the node that are reserved for stuck instances not yet placed. */
  private int held(Resource instance, Node node, List<Resource> stuck) {
    if (stuck.isEmpty() || instance.active.contains(node)) {
      return 0;
    }
    int held = 0;
    for (Resource other : stuck) {
      if (other != instance && places.of(other).provisional && other.active.contains(node)) {
        held++;
      }
    }
    return held;
  }

  private void ban(Resource instance, Node node, Meaning why) {
    if (places.score(instance, node) > -Scores.INFINITY) {
      places.ban(instance, node, Reason.of("clone", why));
    }
    for (Resource child : instance.children) {
      ban(child, node, why);
    }
  }

  private List<Scores> save(Resource instance) {
    List<Scores> saved = new ArrayList<>();
    saved.add(places.scores(instance).copy());
    for (Resource child : instance.children) {
      saved.add(places.scores(child).copy());
    }
    return saved;
  }

  private void restore(Resource instance, List<Scores> saved) {
    places.scores(instance).restore(saved.getFirst());
    for (int i = 0; i < instance.children.size(); i++) {
      places.scores(instance.children.get(i)).restore(saved.get(i + 1));
    }
  }
}
