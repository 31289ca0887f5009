package ha.model.definition;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A preference or requirement for the placement or order of resources. */
public sealed interface Constraint {
  /** The actions that an ordering can refer to. */
  List<String> ACTIONS = List.of("start", "stop", "promote", "demote");

  String id();

  SourcePosition position();

  /** Its sets of resources; most have none. */
  default List<ResourceSet> sets() {
    return List.of();
  }

  /** The resources, tags and templates that it refers to by name. */
  default List<ResourceId> named() {
    return switch (this) {
      case Location l -> l.resources() instanceof Selector.Ids ids ? ids.ids() : List.of();
      case Colocation c -> List.of(c.with().resource(), c.dependent().resource());
      case Order o -> List.of(o.first().resource(), o.then().resource());
      case ColocationSets _, OrderSets _, Ticket _ ->
          sets().stream().flatMap(set -> set.members().stream()).toList();
    };
  }

  /** The rules by which it scores nodes; only a location may have some. */
  default List<Preference.ScoredRule> rules() {
    return this instanceof Location l && l.preference() instanceof Preference.ByRule by
        ? by.rules()
        : List.of();
  }

  /** The opposite action. An action outside {@link #ACTIONS} is returned unchanged. */
  static String inverse(String action) {
    return switch (action) {
      case "start" -> "stop";
      case "stop" -> "start";
      case "promote" -> "demote";
      case "demote" -> "promote";
      default -> action;
    };
  }

  /** A score for {@code resources} on one node, or on the nodes that match a rule. */
  record Location(
      String id,
      Selector resources,
      Optional<Role> role,
      Preference preference,
      Discovery discovery,
      SourcePosition position)
      implements Constraint {}

  /** {@code dependent} runs where {@code with} runs (or, below zero, does not). */
  record Colocation(
      String id,
      Reference dependent,
      Reference with,
      Score score,
      String nodeAttribute,
      Optional<Boolean> influence,
      SourcePosition position)
      implements Constraint {
    /** Whether both must share the node itself, rather than the value of a node attribute. */
    public boolean ofNodes() {
      return nodeAttribute.equals("#uname");
    }
  }

  /** Colocation between and within sets. */
  record ColocationSets(
      String id,
      Score score,
      List<ResourceSet> sets,
      Optional<Boolean> influence,
      SourcePosition position)
      implements Constraint {
    public ColocationSets {
      sets = List.copyOf(sets);
    }
  }

  /** {@code first}'s action ends before {@code then}'s begins. */
  record Order(
      String id,
      ActionReference first,
      ActionReference then,
      OrderingKind kind,
      Optional<Boolean> symmetrical,
      Optional<Boolean> requireAll,
      SourcePosition position)
      implements Constraint {}

  /** Order between and within sets. */
  record OrderSets(
      String id,
      OrderingKind kind,
      Optional<Boolean> symmetrical,
      List<ResourceSet> sets,
      SourcePosition position)
      implements Constraint {
    public OrderSets {
      sets = List.copyOf(sets);
    }
  }

  /** {@code resources} run only while this site holds the ticket. */
  record Ticket(
      String id,
      String ticket,
      List<ResourceSet> resources,
      LossPolicy lossPolicy,
      SourcePosition position)
      implements Constraint {
    public Ticket {
      resources = List.copyOf(resources);
    }

    @Override
    public List<ResourceSet> sets() {
      return resources;
    }
  }

  /** Selects the resources of a location constraint. */
  sealed interface Selector {
    /** Selects resources by name. */
    record Ids(List<ResourceId> ids) implements Selector {
      public Ids {
        ids = List.copyOf(ids);
      }
    }

    /** Selects by extended regular expression. {@code %0}–{@code %9} are its capture groups. */
    record Pattern(String expression, boolean negated) implements Selector {}
  }

  /** How a location scores nodes. */
  sealed interface Preference {
    record OfNode(NodeName node, Score score) implements Preference {}

    /** Nodes for which the rules hold get the score, or the value of a node attribute as score. */
    record ByRule(List<ScoredRule> rules) implements Preference {
      public ByRule {
        rules = List.copyOf(rules);
      }
    }

    /** One rule with its score; {@code scoreAttribute} names a node attribute to take it from. */
    record ScoredRule(Rule rule, Score score, Optional<String> scoreAttribute) {
      /** The node attributes that the rule and its score use. */
      public List<String> attributes() {
        return Stream.concat(rule.attributes().stream(), scoreAttribute.stream()).toList();
      }
    }
  }

  /** A resource in a role; {@code instance} picks one of a clone. */
  record Reference(ResourceId resource, Optional<Role> role, Optional<Integer> instance) {}

  /** An action of a resource: {@code start}, {@code stop}, {@code promote}, {@code demote}. */
  record ActionReference(ResourceId resource, String action, Optional<Integer> instance) {}

  /**
   * Members of a set constraint.
   *
   * @param sequential members depend on each other in the order written
   * @param requireAll all members must run (or stop) before the next set goes on
   * @param listedOrder for colocation sets: whether the first listed is placed first
   */
  record ResourceSet(
      String id,
      List<ResourceId> members,
      boolean sequential,
      boolean requireAll,
      Optional<Role> role,
      Optional<String> action,
      Optional<Score> score,
      Optional<OrderingKind> kind,
      boolean listedOrder) {
    public ResourceSet {
      members = List.copyOf(members);
    }

    /** A set with default options. */
    public static ResourceSet plain(String id, List<ResourceId> members, Optional<Role> role) {
      return new ResourceSet(
          id,
          members,
          true,
          true,
          role,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          true);
    }
  }

  /** How strictly an order is kept. */
  enum OrderingKind {
    MANDATORY,
    OPTIONAL,
    SERIALIZE
  }

  /** Whether nodes are probed for the resource. */
  enum Discovery {
    ALWAYS,
    NEVER,
    EXCLUSIVE
  }

  /** What happens to resources when their ticket is revoked. */
  enum LossPolicy {
    STOP,
    DEMOTE,
    FENCE,
    FREEZE
  }
}
