package ha.policy.placement;

import ha.model.Phrases;
import ha.model.Role;
import ha.model.Score;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.plan.Meaning;
import ha.model.plan.Meaning.NoPromotionScore;
import ha.model.plan.Meaning.NoQuorum;
import ha.model.plan.Meaning.Sentence;
import ha.model.plan.Reason;
import ha.model.snapshot.PromotionScore;
import ha.policy.facts.ClusterOptions.QuorumPolicy;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import ha.policy.options.OptionValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the instances of a promotable clone to promote. */
final class Promotion {
  private final Placements places;
  private final ColocationScores colocation;
  private final PreferenceMerger merger;

  /** Caches whether a node's attributes contain any promotion score. Most contain none. */
  private final IdentityHashMap<Map<String, String>, Boolean> scored = new IdentityHashMap<>();

  private final BiConsumer<Resource, Reason> withdraw;

  /**
   * Creates an instance for one scheduler run.
   *
   * @param withdraw revokes the assignment of an instance that may not stay on its node
   */
  Promotion(
      Placements places,
      ColocationScores colocation,
      PreferenceMerger merger,
      BiConsumer<Resource, Reason> withdraw) {
    this.withdraw = withdraw;
    this.places = places;
    this.colocation = colocation;
    this.merger = merger;
  }

  /** Before placement: adds positive promotion scores to the instances' node scores. */
  void addScores(Resource clone) {
    for (Resource instance : clone.children) {
      for (Node node : places.facts.nodes) {
        int score = places.score(instance, node) < 0 ? 0 : score(instance, node).orElse(0);
        if (score > 0) {
          places.scores(instance).add(node.index, score, reason("promotion score", score));
        }
      }
    }
  }

  /**
   * After placement: the nodes on which the clone could be promoted, with their scores.
   *
   * @param own the clone's scores without the preferences of its dependents
   * @param ignored the resources whose colocations do not count
   */
  Map<Node, Integer> candidates(Resource clone, Scores own, Predicate<Resource> ignored) {
    clone.children.forEach(instance -> judge(instance, ignored));
    Scores wanted = wanted(clone, own, ignored);
    Map<Node, Integer> candidates = new HashMap<>();
    for (Resource instance : clone.children) {
      Node node = places.placeOf(instance);
      boolean taken =
          !places.handovers.carriesVm(clone, instance)
              && !isFixed(instance)
              && clone.children.stream().anyMatch(this::isFixed);
      int[] promotedOn = new int[places.facts.nodes.size()];
      if (node != null && refusal(clone, instance, wanted, taken ? 1 : 0, promotedOn).isEmpty()) {
        candidates.put(node, Math.max(0, wanted.get(node.index)));
      }
    }
    return candidates;
  }

  /**
   * After placement: promotes the best instances.
   *
   * @param own the clone's scores
   * @param ignored the resources whose colocations do not count
   * @param vmNode the node of the typed VMs that use the clone
   */
  void choose(Resource clone, Scores own, Predicate<Resource> ignored, @Nullable Node vmNode) {
    clone.children.forEach(instance -> judge(instance, ignored));
    Scores wanted = wanted(clone, own, ignored);
    for (Node node : places.facts.nodes) {
      if (places.allows(clone, node)) { // affects resources colocated with the clone
        places.scores(clone).set(node.index, wanted.get(node.index));
      }
    }
    Map<Resource, Integer> rank = rank(clone, wanted);
    List<Resource> order = new ArrayList<>(clone.children);
    order.sort(new PromotionComparator(places, clone, rank));
    Node arrival = places.handovers.arrivingAt(clone);
    if (vmNode != null) {
      order.sort(Comparator.comparing(instance -> places.placeOf(instance) != vmNode));
      order.sort(Comparator.comparing(instance -> !isFixed(instance)));
    } else if (arrival != null) {
      order.sort(Comparator.comparing(instance -> places.placeOf(instance) != arrival));
    }
    // These are promoted regardless of the limit, so they must be counted first.
    order.sort(Comparator.comparing(instance -> !staysPromoted(instance)));
    int[] promotedOn = new int[places.facts.nodes.size()];
    int promoted = 0;
    int unmanaged = 0;
    for (Resource instance : order) {
      // Maintenance on the target of a migration must not take the volume from the VM (S16).
      int counted = places.handovers.carriesVm(clone, instance) ? promoted - unmanaged : promoted;
      Optional<Reason> refusal = refusal(clone, instance, wanted, counted, promotedOn);
      if (refusal.isEmpty()) {
        Node node = places.placeOf(instance);
        if (node != null) {
          promotedOn[node.index]++;
        }
        promoted++;
        unmanaged += instance.managed ? 0 : 1;
        setRole(instance, Role.PROMOTED, whyPromoted(instance, node, node == vmNode));
      } else if (places.placeOf(instance) != null) {
        setRole(instance, Role.UNPROMOTED, refusal.get());
      }
    }
  }

  private static boolean staysPromoted(Resource instance) {
    return instance.held != null && instance.role == Role.PROMOTED;
  }

  private void setRole(Resource r, Role role, Reason why) {
    if (r.isPrimitive()) {
      if (places.of(r).becomes(Role.STOPPED) && places.assigned(r) == null) {
        return;
      }
      places.of(r).setNextRole(role, r.held == null ? why : r.held);
    }
    r.children.forEach(child -> setRole(child, role, why));
  }

  /** Computes the promotion priority of an instance on its assigned node. */
  private void judge(Resource instance, Predicate<Resource> ignored) {
    Place place = places.of(instance);
    Node node = places.placeOf(instance);
    if (node == null) {
      place.promotionPriority = -Scores.INFINITY;
      return;
    }
    Optional<Role> wanted =
        instance.primitives().stream()
            .flatMap(p -> places.nextRole(p).stream())
            .max(Role::compareTo)
            .or(() -> instance.targetRole);
    if (wanted.isPresent()
        && (wanted.get() == Role.STOPPED || wanted.get() == Role.UNPROMOTED)
        && instance.primitives().stream().allMatch(p -> p.managed)) {
      String text = "its target-role is " + wanted.get().name().toLowerCase(Locale.ROOT);
      place.promote(-Scores.INFINITY, Reason.of("target-role", text));
      return;
    }
    OptionalInt score = score(instance, node);
    Meaning says =
        score.isPresent()
            ? new Sentence("promotion score of " + instance.base() + " on " + node)
            : new NoPromotionScore(instance.base(), node.name);
    place.promote(score.orElse(-1), Reason.of("promotion", says));
    for (Place.PromotedScore location : place.promotedLocations) {
      if (location.node() == node) {
        place.addPriority(location.score());
        place.promotionReason = location.reason();
      }
    }
    for (Colocation c : Colocations.of(places, instance)) {
      if (c.dependentRole().isPresent() && !ignored.test(c.primary())) {
        Resource first = instance.isPrimitive() ? instance : instance.children.getFirst();
        Optional<Reason> alone = colocation.withoutPartner(first, c);
        if (alone.isPresent()) {
          withdraw.accept(first, alone.get());
          place.promote(-Scores.INFINITY, alone.get());
          return;
        }
        int before = place.promotionPriority;
        follow(instance, c);
        if (place.promotionPriority != before) {
          String text = "colocation " + c.id() + " with " + c.primary();
          Reason why = Reason.of("colocation", text).by(c.id(), c.position());
          place.promote(place.promotionPriority, why);
        }
      }
    }
  }

  private void follow(Resource instance, Colocation c) {
    if (instance.isPrimitive()) {
      colocation.follow(instance, c);
      return;
    }
    Resource first = instance.children.getFirst();
    places.of(first).promotionPriority = places.of(instance).promotionPriority;
    colocation.follow(first, c);
    places.of(instance).promotionPriority = places.of(first).promotionPriority;
  }

  /** Each node's score for promotion, including the preferences of colocated resources. */
  private Scores wanted(Resource clone, Scores own, Predicate<Resource> ignored) {
    Scores table = own.workingCopy();
    for (Resource instance : clone.children) {
      Node node = places.placeOf(instance);
      if (node != null && places.of(instance).promotionPriority >= 0) {
        table.set(
            node.index, Scores.sum(table.get(node.index), places.of(instance).promotionPriority));
      }
    }
    for (Colocation c : Colocations.of(places, clone)) {
      if (c.ofPromoted() && !ignored.test(c.primary())) {
        table = merger.add(c.primary(), table, c, 1, false, !c.mandatory(), false);
      }
    }
    for (Colocation c : Colocations.dependingOn(places, clone)) {
      if (c.primaryRole().equals(Optional.of(Role.PROMOTED))
          && c.influences()
          && !ignored.test(c.dependent())) {
        table = merger.add(c.dependent(), table, c, 1, true, true, false);
      }
    }
    return table;
  }

  /** The rank of each instance, from its promotion priority and its node's score. */
  private Map<Resource, Integer> rank(Resource clone, Scores wanted) {
    Map<Resource, Integer> rank = new LinkedHashMap<>();
    for (Resource instance : clone.children) {
      Node node = places.placeOf(instance);
      rank.put(
          instance,
          isFixed(instance)
              ? Scores.INFINITY
              : node == null || places.of(instance).promotionPriority < 0
                  ? places.of(instance).promotionPriority
                  : wanted.get(node.index));
    }
    return rank;
  }

  /** Whether the instance is promoted, and the cluster may not change that. */
  private boolean isFixed(Resource instance) {
    return (places.plannedRole(instance) == Role.PROMOTED
            || instance.currentRole() == Role.PROMOTED)
        && instance.primitives().stream().noneMatch(p -> p.managed);
  }

  /** Why the instance cannot be promoted; empty if it can. */
  private Optional<Reason> refusal(
      Resource clone, Resource instance, Scores wanted, int promoted, int[] promotedOn) {
    if (staysPromoted(instance)) {
      return Optional.empty(); // A migrating VM needs its volume on both nodes.
    }
    if (promoted >= clone.limits.promoted()) {
      List<Node> others = places.facts.nodes.stream().filter(n -> promotedOn[n.index] > 0).toList();
      String where =
          others.isEmpty() ? " is not promoted" : " is promoted on " + Phrases.few(others, 3, ", ");
      return Optional.of(
          Reason.of(
              "promoted-max", clone + where + ", and promoted-max is " + clone.limits.promoted()));
    }
    Node node = places.placeOf(instance);
    boolean incomplete = instance.primitives().stream().anyMatch(p -> places.assigned(p) == null);
    if (node == null || incomplete) {
      return Optional.of(Reason.of("no-node", instance.label() + " is not running"));
    }
    if (instance.primitives().stream().anyMatch(p -> !p.managed)) {
      return instance.currentRole() == Role.PROMOTED
          ? Optional.empty()
          : Optional.of(Reason.of("unmanaged", instance.base() + " is unmanaged"));
    }
    if (places.of(clone).neverPromoted.isPresent()) {
      return places.of(clone).neverPromoted;
    }
    if (places.of(instance).promotionPriority < 0) {
      return Optional.ofNullable(places.of(instance).promotionReason)
          .or(() ->
              Optional.of(
                  Reason.of("promotion", instance.label() + " has a negative promotion score")));
    }
    if (!node.available()) {
      return node.unavailability().map(meaning -> Reason.of("node", meaning));
    }
    Optional<Resource> container = node.container();
    if (container.isPresent() && places.assigned(container.get()) == null) {
      return Optional.of(
          Reason.of("no-node", "the container of " + node + " cannot run on any node"));
    }
    if (wanted.get(node.index) < 0) {
      return Optional.of(Reason.of("location", clone + " must not be promoted on " + node));
    }
    if (promotedOn[node.index] >= clone.limits.promotedPerNode()) {
      return Optional.of(
          Reason.of(
              "promoted-node-max", node + " already has the maximum number of promoted instances"));
    }
    boolean frozen =
        !places.facts.quorate && places.facts.options.quorumPolicy() == QuorumPolicy.FREEZE;
    return frozen && instance.currentRole() != Role.PROMOTED
        ? Optional.of(Reason.of("quorum", NoQuorum.NOTHING_PROMOTED))
        : Optional.empty();
  }

  /** The promotion score that the agent set on the node. Empty if none applies. */
  private OptionalInt score(Resource instance, Node node) {
    if (!instance.isPrimitive()) {
      OptionalInt sum = OptionalInt.empty();
      for (Resource child : instance.children) {
        OptionalInt score = score(child, node);
        if (score.isPresent()) {
          sum = OptionalInt.of(Scores.sum(sum.orElse(0), score.getAsInt()));
        }
      }
      return sum;
    }
    Map<String, String> attributes = places.facts.attributes(instance, node);
    if (!scored.computeIfAbsent(attributes, Promotion::anyScore) || !counts(instance, node)) {
      return OptionalInt.empty();
    }
    for (String name : List.of(knownAs(instance, node), instance.base().value())) {
      for (String prefix : PromotionScore.PREFIXES) {
        String value = attributes.get(prefix + name);
        if (value != null) {
          return OptionalInt.of(OptionValues.score(value, 0));
        }
      }
    }
    return OptionalInt.empty();
  }

  private static boolean anyScore(Map<String, String> attributes) {
    for (String name : attributes.keySet()) {
      for (String prefix : PromotionScore.PREFIXES) {
        if (name.startsWith(prefix)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Whether the node's promotion score applies to this instance. It does if the instance is active
   * there. It also does if no other instance is, and either this node or no node was probed.
   */
  private static boolean counts(Resource instance, Node node) {
    if (instance.active.contains(node)) {
      return true;
    }
    if (instance.unique) {
      return instance.known.isEmpty() || instance.known.contains(node);
    }
    boolean about =
        instance.known.isEmpty()
            || instance.known.contains(node)
            || instance.top().known.contains(node);
    return about
        && instance.top().primitives().stream()
            .noneMatch(p -> p.active.contains(node) && p.base().equals(instance.base()));
  }

  /** The name of this or an equivalent instance in the node's history. */
  private static String knownAs(Resource instance, Node node) {
    if (instance.unique || instance.historyIds.containsKey(node)) {
      return instance.historyIds.getOrDefault(node, instance.id.value());
    }
    return instance.top().primitives().stream()
        .filter(r -> r.historyIds.containsKey(node) && r.base().equals(instance.base()))
        .map(r -> r.historyIds.getOrDefault(node, ""))
        .findFirst()
        .orElse(instance.id.value());
  }

  private Reason whyPromoted(Resource instance, @Nullable Node node, boolean forVm) {
    Place place = places.of(instance);
    boolean ordered =
        place.promotedLocations.stream()
            .filter(l -> (l.node() == node) == (l.score() > 0))
            .anyMatch(l -> l.reason().definition().filter(Move::isKey).isPresent());
    return reason(
        ordered
            ? "an administrator requested a move of the promoted role"
            : forVm ? "its VM runs on " + node : instance.label() + " has the best promotion score",
        place.promotionPriority);
  }

  private static Reason reason(String text, int score) {
    return Reason.of("promotion", text).scoring(Score.of(score));
  }
}
