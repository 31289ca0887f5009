package ha.pacemaker.cib;

import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Discovery;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.Constraint.Preference.ScoredRule;
import ha.model.definition.Constraint.Selector;
import ha.model.definition.Rule;
import ha.model.definition.Rule.Combine;
import ha.model.definition.Rule.Expression;
import ha.model.key.Spelling;
import ha.policy.facts.OperationOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads locations. */
final class CibLocations {
  private final CibReferences references;
  private final CibRules rules;
  private final CibParts parts;

  /** Whether a rule for the role Started applies, as it does since Pacemaker 2.1.8. */
  private final boolean startedCounts;

  /**
   * @param featureSet the CIB's feature set; empty means a current Pacemaker
   */
  CibLocations(CibReferences references, CibRules rules, CibParts parts, String featureSet) {
    this.references = references;
    this.rules = rules;
    this.parts = parts;
    this.startedCounts = featureSet.isEmpty() || FeatureSet.isSince(featureSet, 3, 19, 5);
  }

  /** Returns one location for each resource set, because sets have their own roles and scores. */
  List<Constraint> read(XmlElement e) {
    Optional<Selector> named = selector(e);
    if (named.isPresent()) {
      return List.of(location(e, e.id(), named.get(), e));
    }
    List<Constraint> locations = new ArrayList<>();
    for (XmlElement written : e.all("resource_set")) {
      XmlElement set = references.resolve(written);
      String id = e.id() + (locations.isEmpty() ? "" : "-set-" + (locations.size() + 1));
      locations.add(location(e, id, new Selector.Ids(parts.members(set)), set));
      if (parts.unheededIn(set).isPresent()) {
        break; // Pacemaker reads no further.
      }
    }
    return List.copyOf(locations);
  }

  private Optional<Selector> selector(XmlElement e) {
    Optional<Selector> one =
        e.attribute("rsc").map(id -> new Selector.Ids(List.of(parts.meant(id))));
    return one.or(() -> e.attribute("rsc-pattern").map(CibLocations::pattern));
  }

  private static Selector pattern(String text) {
    boolean negated = text.startsWith("!");
    return new Selector.Pattern(PosixRegex.inJava(negated ? text.substring(1) : text), negated);
  }

  /**
   * Reads one location.
   *
   * @param said the element or resource set that has the role and the score
   */
  private Constraint location(XmlElement e, String id, Selector selector, XmlElement said) {
    Optional<Role> role = said.attribute("role").flatMap(OperationOptions::role);
    Score score = CibSets.score(said.attribute("score").orElse(e.attribute("score", "0")));
    Optional<String> node = e.attribute("node");
    // With rules, the constraint's role is ignored, because each rule has its own.
    Optional<Role> promoted = role.filter(r -> r == Role.PROMOTED && node.isPresent());
    Discovery discovery =
        Spelling.find(Discovery.class, e.attribute("resource-discovery", ""))
            .orElse(Discovery.ALWAYS);
    Preference preference =
        node.map(name -> ofNode(e, name, role, score)).orElseGet(() -> byRules(e));
    return new Constraint.Location(id, selector, promoted, preference, discovery, e.position());
  }

  private Preference ofNode(XmlElement e, String name, Optional<Role> role, Score score) {
    Optional<Expression> lifetime = lifetime(e);
    boolean nobody = role.equals(Optional.of(Role.STOPPED));
    if (lifetime.isEmpty() && !nobody) {
      return new Preference.OfNode(CibIds.node(name), score);
    }
    List<Expression> conditions = new ArrayList<>();
    conditions.add(nobody ? Rule.NEVER : CibRules.isNode(name));
    lifetime.ifPresent(conditions::add);
    Rule rule = new Rule(e.id() + "-rule", Combine.AND, conditions, Optional.empty());
    return new Preference.ByRule(List.of(new ScoredRule(rule, score, Optional.empty())));
  }

  private Preference byRules(XmlElement e) {
    Optional<Expression> lifetime = lifetime(e);
    List<ScoredRule> scored = new ArrayList<>();
    for (XmlElement written : e.all("rule")) {
      XmlElement said = references.resolve(written);
      Rule rule = heeded(said, rules.read(said));
      scored.add(
          new ScoredRule(
              lifetime.map(l -> both(rule, l)).orElse(rule),
              CibSets.score(said.attribute("score", "0")),
              said.attribute("score-attribute")));
    }
    return new Preference.ByRule(scored);
  }

  /** Returns the rule, or one that never matches if Pacemaker ignores rules with its role. */
  private Rule heeded(XmlElement said, Rule rule) {
    if (rule.role().equals(Optional.of(Role.STARTED)) && startedCounts) {
      return new Rule(rule.id(), rule.combine(), rule.expressions(), Optional.empty());
    }
    boolean placed = rule.role().map(Role::ofPromotable).orElse(false);
    return placed || said.attribute("role").isEmpty()
        ? rule
        : new Rule(rule.id(), Combine.AND, List.of(Rule.NEVER), Optional.empty());
  }

  private static Rule both(Rule rule, Expression lifetime) {
    List<Expression> conditions = List.of(new Expression.Nested(rule), lifetime);
    return new Rule(rule.id() + "-now", Combine.AND, conditions, rule.role());
  }

  /** A constraint applies while any lifetime rule matches. These rules see no node attributes. */
  private Optional<Expression> lifetime(XmlElement e) {
    return e.first("lifetime")
        .map(lifetime -> {
          List<Expression> any =
              lifetime.all("rule").stream()
                  .map(rule -> (Expression) new Expression.Nested(nodeless(rules.read(rule))))
                  .toList();
          return new Expression.Nested(
              new Rule(e.id() + "-lifetime", Combine.OR, any, Optional.empty()));
        });
  }

  /** The rule as evaluated without a node: every attribute condition is false. */
  private static Rule nodeless(Rule rule) {
    List<Expression> conditions = new ArrayList<>();
    for (Expression condition : rule.expressions()) {
      if (condition instanceof Expression.Nested(Rule inner)) {
        conditions.add(new Expression.Nested(nodeless(inner)));
      } else {
        conditions.add(condition instanceof Expression.Attribute ? Rule.NEVER : condition);
      }
    }
    return new Rule(rule.id(), rule.combine(), conditions, rule.role());
  }
}
