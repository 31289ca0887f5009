package ha.core.controller.state;

import ha.api.Dependencies;
import ha.api.Dependencies.Dependency;
import ha.api.Dependencies.Kind;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Expands the constraints between resources into pairs, each with a description. */
public final class DependencyPairs {
  private static final int MAX_PAIRS = 5000;

  private final Map<ResourceId, List<ResourceId>> several;
  private final List<Dependency> found = new ArrayList<>();

  private DependencyPairs(Definitions definitions) {
    several = definitions.collectiveNames();
  }

  public static Dependencies of(Optional<Definitions> definitions) {
    if (definitions.isEmpty()) {
      return new Dependencies(List.of(), false);
    }
    DependencyPairs pairs = new DependencyPairs(definitions.get());
    definitions.get().constraints().forEach(pairs::add);
    definitions.get().resources().values().stream()
        .flatMap(top -> top.withParts().stream())
        .forEach(part -> {
          if (part instanceof ResourceDefinition.Group group) {
            pairs.addGroup(group);
          }
        });
    return new Dependencies(pairs.found.stream().limit(MAX_PAIRS).toList(), pairs.isFull());
  }

  /** The resources on one side of a constraint, with a verb such as "starts" or "is promoted". */
  private record Side(List<ResourceId> resources, String verb) {
    Side part(int from, int to) {
      return new Side(resources.subList(from, to), verb);
    }

    Side one(int at) {
      return part(at, at + 1);
    }

    int size() {
      return resources.size();
    }
  }

  private void add(Constraint constraint) {
    switch (constraint) {
      case Constraint.Order c ->
          after(
              doing(List.of(c.then().resource()), c.then().action()),
              doing(List.of(c.first().resource()), c.first().action()),
              c.kind(),
              c.position());
      case Constraint.Colocation c ->
          beside(
              being(List.of(c.dependent().resource()), c.dependent().role()),
              being(List.of(c.with().resource()), c.with().role()),
              c.score(),
              c.position());
      case Constraint.OrderSets c -> orderSets(c);
      case Constraint.ColocationSets c -> colocationSets(c);
      case Constraint.Location _, Constraint.Ticket _ -> {}
    }
  }

  /** Each member of a group depends on the one before it. */
  private void addGroup(ResourceDefinition.Group group) {
    List<ResourceId> ids = group.members().stream().map(ResourceDefinition::id).toList();
    Side starts = doing(ids, "start");
    Side runs = being(ids, Optional.empty());
    for (int i = 1; i < ids.size(); i++) {
      SourcePosition at = group.members().get(i).position();
      if (!AttributeSet.says(group.options(), OptionNames.Resource.ORDERED, "false")) {
        after(starts.one(i), starts.one(i - 1), OrderingKind.MANDATORY, at);
      }
      if (!AttributeSet.says(group.options(), "collocated", "false")) {
        beside(runs.one(i), runs.one(i - 1), Score.INFINITY, at);
      }
    }
  }

  private void orderSets(Constraint.OrderSets c) {
    Side before = new Side(List.of(), "");
    for (ResourceSet set : c.sets()) {
      Side all = doing(set.members(), set.action().orElse("start"));
      boolean chain = set.sequential() && all.size() > 0;
      for (int i = 1; chain && i < all.size(); i++) {
        after(all.one(i), all.one(i - 1), set.kind().orElse(c.kind()), c.position());
      }
      after(chain ? all.one(0) : all, before, c.kind(), c.position());
      before = chain ? all.one(all.size() - 1) : all;
    }
  }

  /** Each set depends on the next set. */
  private void colocationSets(Constraint.ColocationSets c) {
    Side followers = new Side(List.of(), "");
    for (ResourceSet set : c.sets()) {
      Side all = being(set.members(), set.role());
      Score score = set.score().orElse(c.score());
      boolean chain = set.sequential() && all.size() > 0;
      for (int i = 1; chain && i < all.size(); i++) {
        if (score.value() < 0) {
          beside(all.one(i), all.part(0, i), score, c.position());
        } else if (set.listedOrder()) {
          beside(all.one(i - 1), all.one(i), score, c.position());
        } else {
          beside(all.one(i), all.one(i - 1), score, c.position());
        }
      }
      beside(followers, chain ? all.one(all.size() - 1) : all, c.score(), c.position());
      followers = chain ? all.one(0) : all;
    }
  }

  private void after(Side then, Side first, OrderingKind kind, SourcePosition at) {
    String link = kind == OrderingKind.SERIALIZE ? "not while" : "after";
    pairs(then, link, first, Kind.AFTER, kind == OrderingKind.MANDATORY, at);
  }

  private void beside(Side dependent, Side with, Score score, SourcePosition at) {
    if (score.value() > 0) {
      pairs(dependent, "where", with, Kind.TOGETHER, score.isInfinite(), at);
    } else if (score.value() < 0) {
      pairs(dependent, "elsewhere than", with, Kind.APART, score.isMinusInfinite(), at);
    }
  }

  private void pairs(
      Side one, String link, Side other, Kind kind, boolean must, SourcePosition at) {
    for (ResourceId resource : one.resources()) {
      for (ResourceId on : other.resources()) {
        if (isFull()) {
          return;
        }
        if (!resource.equals(on)) {
          String text =
              String.join(" ", resource.value(), one.verb(), link, on.value(), other.verb());
          found.add(
              new Dependency(resource, kind, on, must, must ? text : text + ", if possible", at));
        }
      }
    }
  }

  private boolean isFull() {
    return found.size() > MAX_PAIRS;
  }

  private Side doing(List<ResourceId> names, String action) {
    String verb =
        switch (action) {
          case "promote" -> "is promoted";
          case "demote" -> "is demoted";
          case String other -> other + "s";
        };
    return new Side(meantBy(names), verb);
  }

  private Side being(List<ResourceId> names, Optional<Role> role) {
    return new Side(
        meantBy(names),
        role.filter(r -> r != Role.STARTED)
            .map(r -> "is " + r.name().toLowerCase(Locale.ROOT))
            .orElse("runs"));
  }

  private List<ResourceId> meantBy(List<ResourceId> names) {
    return names.stream().flatMap(n -> several.getOrDefault(n, List.of(n)).stream()).toList();
  }
}
