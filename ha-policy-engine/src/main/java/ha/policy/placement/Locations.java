package ha.policy.placement;

import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Discovery;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.Constraint.Selector;
import ha.model.definition.NamePattern;
import ha.model.plan.Reason;
import ha.policy.facts.BundleReplica;
import ha.policy.facts.Node;
import ha.policy.facts.RemoteNodes;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import ha.policy.options.OptionValues;
import ha.policy.options.RuleContext;
import ha.policy.options.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Phase: applies location constraints to the node scores. */
public final class Locations {
  private final Placements places;

  private Locations(Placements places) {
    this.places = places;
  }

  /** One node's score from one location definition. */
  private record NodeScore(Node node, int score) {}

  public static void apply(Placements places) {
    Locations locations = new Locations(places);
    if (places.facts.options.symmetric()) {
      for (Resource r : places.facts.all) {
        for (Node node : places.facts.nodes) {
          if (possible(places, r, node)) {
            places.scores(r).allow(node.index);
          }
        }
      }
    }
    allowParts(places);
    for (Constraint constraint : places.facts.definitions.constraints()) {
      if (constraint instanceof Constraint.Location location) {
        locations.apply(location);
      }
    }
  }

  /**
   * Allows nodes that need no constraint. A guest connection follows its container, so it may run
   * on any member. A bundle's child may run in its container.
   */
  private static void allowParts(Placements places) {
    for (Resource r : places.facts.all) {
      if (r.isConnection() && r.container.isPresent()) {
        places.facts.nodes.stream()
            .filter(n -> !n.remote())
            .forEach(n -> places.scores(r).allow(n.index));
      }
    }
    for (BundleReplica replica : places.facts.bundles.all()) {
      if (replica.guest().isPresent() && replica.child().isPresent()) {
        int guest = replica.guest().get().index;
        Resource child = replica.child().get();
        places.scores(child).allow(guest);
        child.cloneOf().ifPresent(clone -> places.scores(clone).allow(guest));
      }
    }
  }

  /** Whether the node can run the resource at all, regardless of constraints. */
  static boolean possible(Placements places, Resource r, Node node) {
    return (!node.remote() || !r.isFenceDevice()) && places.facts.bundles.permit(r, node);
  }

  private void apply(Constraint.Location location) {
    switch (location.resources()) {
      case Selector.Ids ids ->
          places.facts.expand(ids.ids()).forEach(r -> apply(location, r, List.of()));
      // Only a CIB can have an invalid expression, and Pacemaker ignores it.
      case Selector.Pattern pattern ->
          NamePattern.compile(pattern.expression())
              .ifPresent(p -> apply(location, p, pattern.negated()));
    }
  }

  private void apply(Constraint.Location location, Pattern pattern, boolean negated) {
    for (Resource r : places.resources) {
      Optional<MatchResult> match = NamePattern.search(pattern, r.id.value()).match();
      if (match.isPresent() != negated) {
        apply(location, r, match.map(Locations::groups).orElse(List.of()));
      }
    }
  }

  /** The values for {@code %0} to {@code %9}. */
  private static List<String> groups(MatchResult matcher) {
    List<String> groups = new ArrayList<>();
    for (int i = 0; i <= 9; i++) {
      boolean matched = i <= matcher.groupCount() && matcher.group(i) != null;
      groups.add(matched ? matcher.group(i) : "");
    }
    return groups;
  }

  private void apply(Constraint.Location location, Resource r, List<String> groups) {
    switch (location.preference()) {
      case Preference.OfNode of -> {
        Node node = places.facts.node(of.node());
        if (node != null) {
          apply(
              location, r, List.of(new NodeScore(node, of.score().value())), location.role(), true);
        }
      }
      case Preference.ByRule rules -> {
        for (Preference.ScoredRule rule : rules.rules()) {
          List<NodeScore> list = byRule(rule, r, groups);
          Optional<Role> own = list.isEmpty() ? Optional.empty() : rule.rule().role();
          apply(location, r, list, own.or(location::role), true);
        }
      }
    }
  }

  private List<NodeScore> byRule(Preference.ScoredRule rule, Resource r, List<String> groups) {
    List<NodeScore> list = new ArrayList<>();
    RuleContext rules = places.facts.rules;
    for (Node node : places.facts.nodes) {
      RuleContext context = rules.forResource(groups, r.parameters(rules, node), r.options);
      if (Rules.holds(rule.rule(), context.onNode(node.attributes))) {
        int score =
            rule.scoreAttribute()
                .map(name -> Rules.expand(name, context))
                .map(name -> OptionValues.score(node.attributes.get(name), -Scores.INFINITY))
                .orElse(rule.score().value());
        list.add(new NodeScore(node, score));
      }
    }
    return list;
  }

  private void apply(
      Constraint.Location location,
      Resource r,
      List<NodeScore> list,
      Optional<Role> role,
      boolean counts) {
    boolean promotedOnly = role.equals(Optional.of(Role.PROMOTED));
    if (location.discovery() == Discovery.EXCLUSIVE) {
      places.of(r).exclusiveDiscovery = true;
    }
    for (NodeScore score : list) {
      int value = counts ? score.score() : 0;
      Reason reason = reason(location, score, value);
      if (promotedOnly) {
        places.of(r).promotedLocations.add(new Place.PromotedScore(score.node(), value, reason));
      } else {
        places.scores(r).add(score.node().index, value, reason);
        if (location.discovery().compareTo(places.scores(r).discovery(score.node().index)) > 0) {
          places.scores(r).discover(score.node().index, location.discovery());
        }
      }
    }
    boolean first = true;
    for (Resource child : parts(r, promotedOnly)) {
      apply(location, child, list, role, counts && (first || !r.together));
      first = false;
    }
  }

  /** For a bundle: the containers and virtual IPs, or the child if only promotion is affected. */
  static List<Resource> parts(Resource r, boolean promotedOnly) {
    if (!r.isBundle()) {
      return r.children;
    }
    return r.children.stream()
        .filter(part -> part.isClone() == promotedOnly && (promotedOnly || !connection(part)))
        .toList();
  }

  private static boolean connection(Resource part) {
    return part.isPrimitive() && RemoteNodes.connects(part.agent());
  }

  private static Reason reason(Constraint.Location location, NodeScore score, int value) {
    String word = value < 0 ? "avoids" : "prefers";
    String strength = Math.abs(value) >= Scores.INFINITY ? "always " : "";
    return Reason.of(
            "location", "location " + location.id() + ": " + strength + word + " " + score.node())
        .by(location.id(), location.position())
        .scoring(Score.of(value));
  }
}
