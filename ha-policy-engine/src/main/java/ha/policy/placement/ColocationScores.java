package ha.policy.placement;

import ha.model.Role;
import ha.model.Score;
import ha.model.plan.Meaning.Together;
import ha.model.plan.Meaning.Together.Relation;
import ha.model.plan.Reason;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies colocations to the scores of a dependent whose primary is already placed. */
record ColocationScores(Placements places) {

  /** Adjusts the dependent's scores (or, if it is placed, its promotion priority). */
  void follow(Resource dependent, Colocation c) {
    switch (dependent.variant) {
      case PRIMITIVE -> followAny(dependent, c.primary(), c);
      case GROUP -> {
        if (!dependent.children.isEmpty()) {
          follow(dependent.children.getFirst(), c);
        }
      }
      case CLONE, BUNDLE -> {}
    }
  }

  private void followAny(Resource dependent, Resource primary, Colocation c) {
    switch (primary.variant) {
      case PRIMITIVE -> followPrimitive(dependent, primary, c);
      case GROUP -> {
        if (!places.of(primary).provisional && !primary.children.isEmpty()) {
          followMembers(dependent, primary, c);
        }
      }
      case CLONE, BUNDLE -> followClone(dependent, primary, c);
    }
  }

  /** If the members can be on different nodes, only non-mandatory scores apply, per member. */
  private void followMembers(Resource dependent, Resource group, Colocation c) {
    boolean strict = c.mandatory();
    if (group.together) {
      followAny(dependent, strict ? group.children.getLast() : group.children.getFirst(), c);
    } else if (!strict) {
      group.children.forEach(member -> followAny(dependent, member, c));
    }
  }

  private void followClone(Resource dependent, Resource clone, Colocation c) {
    if (places.of(clone).provisional) {
      return;
    }
    boolean promoted = c.primaryRole().isPresent() && clone.promotable;
    if (promoted && !places.of(dependent).provisional && c.ofPromoted()) {
      promotedTogether(dependent, clone, c);
      return;
    }
    if (promoted && places.of(dependent).provisional) {
      followPromoted(dependent, clone, c);
      return;
    }
    if (pairs(dependent, clone, c)) {
      Resource partner = partner(dependent, clone);
      if (partner != null) {
        followAny(dependent, partner, c);
      } else if (c.mandatory()) {
        Reason none = reason(c, clone, Relation.NO_COPY_TO_PAIR_WITH, -Scores.INFINITY);
        keepOnly(dependent, new boolean[places.facts.nodes.size()], none);
      }
      return;
    }
    if (c.mandatory()) {
      boolean[] there = new boolean[places.facts.nodes.size()];
      for (Resource instance : clone.copies()) {
        Node node = places.placeOf(instance);
        if (node != null && instance.primitives().stream().allMatch(ColocationScores::serves)) {
          there[node.index] = true;
        }
      }
      keepOnly(dependent, there, reason(c, clone, Relation.NO_COPY_THERE, -Scores.INFINITY));
      return;
    }
    followEach(dependent, clone, c);
  }

  private static boolean pairs(Resource dependent, Resource clone, Colocation c) {
    return dependent.cloneOf().map(d -> d.interleave && d != clone).orElse(false)
        && c.dependent().isMultiple()
        && c.score() > 0;
  }

  /** The interleaved clone's instance on the dependent's best allowed node. */
  private @Nullable Resource partner(Resource dependent, Resource clone) {
    Node place = places.placeOf(dependent);
    for (Node node : place == null ? NodeComparator.sorted(places, dependent) : List.of(place)) {
      Resource partner = places.instanceOn(clone, node);
      if (partner != null) {
        return partner;
      }
    }
    return null;
  }

  /** Returns a reason if a placed, interleaved instance has no partner on its node. */
  Optional<Reason> withoutPartner(Resource dependent, Colocation c) {
    Resource clone = c.primary();
    Node place = places.assigned(dependent);
    boolean inRole = c.primaryRole().isPresent() && clone.promotable && c.ofPromoted();
    boolean alone =
        place != null
            && clone.isMultiple()
            && !places.of(clone).provisional
            && !inRole
            && c.mandatory()
            && pairs(dependent, clone, c)
            && places.instanceOn(clone, place) == null;
    return alone
        ? Optional.of(reason(c, clone, Relation.NO_COPY_TO_PAIR_WITH, -Scores.INFINITY))
        : Optional.empty();
  }

  /** A resource that is only held in place for its dependents still satisfies the colocation. */
  private static boolean serves(Resource primitive) {
    return !primitive.blocked || primitive.held != null;
  }

  /**
   * Applies a finite score for each instance, until that would leave no node. Goes in node order,
   * because instance numbers can differ between plans.
   */
  private void followEach(Resource dependent, Resource clone, Colocation c) {
    List<Resource> instances = new ArrayList<>(clone.copies());
    instances.sort((a, b) -> Integer.compare(placeIndex(places, a), placeIndex(places, b)));
    instances.forEach(instance -> followAny(dependent, instance, c));
  }

  private static int placeIndex(Placements places, Resource instance) {
    Node place = places.placeOf(instance);
    return place == null ? Integer.MAX_VALUE : place.index;
  }

  private void promotedTogether(Resource dependent, Resource clone, Colocation c) {
    Node place = places.assigned(dependent);
    boolean together =
        place != null
            && clone.copies().stream()
                .anyMatch(i ->
                    places.placeOf(i) == place
                        && c.primaryRole().map(roleOf(i)::equals).orElse(true));
    if (together) {
      places.of(dependent).addPriority(c.score());
    } else if (c.mandatory()) {
      places.of(dependent).promotionPriority = -Scores.INFINITY;
    }
  }

  private void followPromoted(Resource dependent, Resource clone, Colocation c) {
    boolean[] there = new boolean[places.facts.nodes.size()];
    for (Resource instance : clone.copies()) {
      Node node = places.placeOf(instance);
      if (node != null && c.primaryRole().map(roleOf(instance)::equals).orElse(true)) {
        there[node.index] = true;
        if (!c.mandatory()) {
          addWhereAlike(dependent, node, c);
        }
      }
    }
    if (c.mandatory() && !c.ofPromoted()) {
      keepOnly(dependent, alike(there, c.attribute()), notInRole(clone, c));
    }
  }

  /** The planned role. For a bundle's container, that of its child. */
  private Role roleOf(Resource copy) {
    return places.plannedRole(places.facts.bundles.childOr(copy));
  }

  private static Reason notInRole(Resource clone, Colocation c) {
    Role role = c.primaryRole().orElse(Role.STARTED);
    return role == Role.PROMOTED
        ? reason(c, clone, Relation.NOT_PROMOTED, -Scores.INFINITY)
        : reason(
            c, clone, Relation.NOT_IN_ROLE, role.name().toLowerCase(Locale.ROOT), -Scores.INFINITY);
  }

  /** Nodes that share the attribute's value with one of those marked. */
  private boolean[] alike(boolean[] marked, String attribute) {
    if (attribute.equals(Colocation.NODE_NAME)) {
      return marked;
    }
    boolean[] all = new boolean[marked.length];
    for (Node node : places.facts.nodes) {
      for (Node other : places.facts.nodes) {
        if (marked[other.index] && sameValue(node, other, attribute)) {
          all[node.index] = true;
        }
      }
    }
    return all;
  }

  private void addWhereAlike(Resource dependent, Node place, Colocation c) {
    Reason reason = reason(c, c.primary(), Relation.THERE, c.score());
    for (Node node : places.facts.nodes) {
      if (places.allows(dependent, node) && sameValue(node, place, c.attribute())) {
        places.scores(dependent).add(node.index, c.score(), reason);
      }
    }
  }

  private void keepOnly(Resource dependent, boolean[] there, Reason reason) {
    for (Node node : places.facts.nodes) {
      if (!there[node.index] && places.allows(dependent, node)) {
        places.ban(dependent, node, reason);
      }
    }
  }

  private void followPrimitive(Resource dependent, Resource primary, Colocation c) {
    if (!places.of(dependent).provisional) {
      followInRole(dependent, primary, c);
      return;
    }
    if (places.of(primary).provisional || roleKeepsApart(places, dependent, primary, c)) {
      return;
    }
    Node place = places.assigned(primary);
    if (place == null && c.score() < 0) {
      return;
    }
    Scores work = places.scores(dependent).workingCopy();
    for (Node node : places.facts.nodes) {
      if (!work.allows(node.index)) {
        continue;
      }
      int score = work.get(node.index);
      if (place == null) {
        work.set(node.index, Scores.sum(score, -c.score()));
      } else if (sameValue(node, place, c.attribute())) {
        if (!c.mandatory()) {
          work.set(node.index, Scores.sum(score, c.score()));
        }
      } else if (c.mandatory()) {
        work.set(node.index, -Scores.INFINITY);
      }
    }
    boolean strict = c.mandatory() || c.score() <= -Scores.INFINITY;
    if (strict || anyAvailable(places, work)) {
      Relation relation = place == null ? Relation.NOWHERE : Relation.ELSEWHERE;
      String where = place == null ? "" : place.name.value();
      Reason ban = reason(c, primary, relation, where, -Scores.INFINITY); // shared by most nodes
      places
          .scores(dependent)
          .adopt(
              work,
              (node, difference) ->
                  place != null && node == place.index
                      ? reason(c, primary, Relation.THERE, difference.value())
                      : difference.value() == -Scores.INFINITY
                          ? ban
                          : reason(c, primary, relation, where, difference.value()));
    }
  }

  private static boolean roleKeepsApart(
      Placements places, Resource dependent, Resource primary, Colocation c) {
    boolean dependentDiffers =
        c.dependentRole().isPresent() && !c.dependentRole().equals(places.nextRole(dependent));
    boolean primaryDiffers =
        c.primaryRole().isPresent() && !c.primaryRole().equals(places.nextRole(primary));
    if (c.score() > 0) {
      return dependentDiffers || primaryDiffers;
    }
    boolean dependentSame = c.dependentRole().isPresent() && !dependentDiffers;
    boolean primarySame = c.primaryRole().isPresent() && !primaryDiffers;
    return dependentSame || primarySame;
  }

  /** Adjusts the promotion priority of a dependent that is already placed. */
  private void followInRole(Resource dependent, Resource primary, Colocation c) {
    Node mine = places.assigned(dependent);
    Node other = places.assigned(primary);
    if (mine == null || other == null || !dependent.inPromotable()) {
      return;
    }
    if (!sameValue(mine, other, c.attribute())) {
      if (c.mandatory() && c.ofPromoted()) {
        places.of(dependent).promotionPriority = -Scores.INFINITY;
      }
      return;
    }
    if (c.primaryRole().isPresent() && !c.primaryRole().equals(places.nextRole(primary))) {
      return;
    }
    int sign = c.dependentRole().equals(Optional.of(Role.UNPROMOTED)) ? -1 : 1;
    places.of(dependent).addPriority(sign * c.score());
  }

  /** Whether a resource could run somewhere with these scores. */
  static boolean anyAvailable(Placements places, Scores scores) {
    for (Node node : places.facts.nodes) {
      if (scores.allows(node.index) && scores.get(node.index) >= 0 && node.available()) {
        return true;
      }
    }
    return false;
  }

  /** Two nodes that both lack the attribute also match (measured with Pacemaker 2.1.5). */
  static boolean sameValue(Node a, Node b, String attribute) {
    return a == b
        || (!attribute.equals(Colocation.NODE_NAME)
            && Objects.equals(a.attributes.get(attribute), b.attributes.get(attribute)));
  }

  static Reason reason(Colocation c, Resource other, Relation relation, int score) {
    return reason(c, other, relation, "", score);
  }

  private static Reason reason(
      Colocation c, Resource other, Relation relation, String detail, int score) {
    String rule = c.kind().equals("group") ? "group" : "colocation";
    return Reason.of(rule, new Together(rule + " " + c.id(), other.id, relation, detail))
        .by(c.id(), c.position())
        .scoring(Score.of(score));
  }
}
