package ha.pacemaker.cib;

import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.ActionReference;
import ha.model.definition.Constraint.LossPolicy;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.Reference;
import ha.model.definition.Constraint.ResourceSet;
import ha.policy.facts.OperationOptions;
import ha.policy.options.OptionValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads constraints. */
final class CibConstraints {
  private final CibReferences references;
  private final CibLocations locations;
  private final CibParts parts;

  CibConstraints(CibReferences references, CibRules rules, CibParts parts, String featureSet) {
    this.references = references;
    this.locations = new CibLocations(references, rules, parts, featureSet);
    this.parts = parts;
  }

  List<Constraint> read(List<XmlElement> elements) {
    List<Constraint> constraints = new ArrayList<>();
    for (XmlElement e : elements) {
      if (parts.unheededIn(e).isPresent() || parts.withItself(e)) {
        continue;
      }
      switch (e.name()) {
        case "rsc_location" -> constraints.addAll(locations.read(e));
        case "rsc_colocation" -> constraints.add(colocation(e));
        case "rsc_order" -> constraints.add(order(e));
        case "rsc_ticket" -> constraints.add(ticket(e));
        default -> {}
      }
    }
    return constraints;
  }

  private static Optional<Role> role(XmlElement e, String attribute) {
    return e.attribute(attribute).flatMap(OperationOptions::role);
  }

  /** A colocation of one tag or template with another: Pacemaker 2.1 gives it no effect at all. */
  private boolean betweenCollections(XmlElement e) {
    return collection(e, "rsc") && collection(e, "with-rsc");
  }

  private boolean collection(XmlElement e, String attribute) {
    return e.attribute(attribute)
        .flatMap(id -> references.find("tag", id).or(() -> references.find("template", id)))
        .isPresent();
  }

  private Constraint colocation(XmlElement e) {
    Score score = betweenCollections(e) ? Score.ZERO : CibSets.score(e.attribute("score", "0"));
    if (!e.all("resource_set").isEmpty()) {
      return new Constraint.ColocationSets(
          e.id(),
          score,
          whole(e),
          e.attribute("influence").map(text -> OptionValues.flag(text, true)),
          e.position());
    }
    return new Constraint.Colocation(
        e.id(),
        new Reference(
            parts.meant(e.required("rsc")), role(e, "rsc-role"), number(e, "rsc-instance")),
        new Reference(
            parts.meant(e.required("with-rsc")),
            role(e, "with-rsc-role"),
            number(e, "with-rsc-instance")),
        score,
        e.attribute("node-attribute", ""),
        e.attribute("influence").map(text -> OptionValues.flag(text, true)),
        e.position());
  }

  private static Optional<Integer> number(XmlElement e, String attribute) {
    return e.attribute(attribute).map(Integer::parseInt);
  }

  private Constraint order(XmlElement e) {
    OrderingKind kind = kind(e);
    Optional<Boolean> symmetrical =
        e.attribute("symmetrical").map(text -> OptionValues.flag(text, true));
    if (!e.all("resource_set").isEmpty()) {
      return new Constraint.OrderSets(e.id(), kind, symmetrical, whole(e), e.position());
    }
    String firstAction = e.attribute("first-action", "start");
    return new Constraint.Order(
        e.id(),
        new ActionReference(
            parts.meant(e.required("first")), firstAction, number(e, "first-instance")),
        new ActionReference(
            parts.meant(e.required("then")),
            e.attribute("then-action", firstAction),
            number(e, "then-instance")),
        kind,
        symmetrical,
        e.attribute("require-all").map(text -> OptionValues.flag(text, true)),
        e.position());
  }

  /** The kind of an order, which a score may stand for; that of a set is only its own. */
  private static OrderingKind kind(XmlElement order) {
    boolean optional = CibSets.score(order.attribute("score", "1")).value() == 0;
    return named(order).orElse(optional ? OrderingKind.OPTIONAL : OrderingKind.MANDATORY);
  }

  private static Optional<OrderingKind> named(XmlElement e) {
    return e.attribute("kind")
        .map(text ->
            switch (text.toLowerCase(Locale.ROOT)) {
              case "optional" -> OrderingKind.OPTIONAL;
              case "serialize" -> OrderingKind.SERIALIZE;
              default -> OrderingKind.MANDATORY;
            });
  }

  /** Those before one that names part of a clone. */
  private List<ResourceSet> whole(XmlElement e) {
    return e.all("resource_set").stream()
        .map(references::resolve)
        .takeWhile(set -> parts.unheededIn(set).isEmpty())
        .map(this::set)
        .toList();
  }

  private ResourceSet set(XmlElement written) {
    XmlElement e = references.resolve(written);
    return new ResourceSet(
        e.id(),
        parts.members(e),
        OptionValues.flag(e.value("sequential"), true),
        OptionValues.flag(e.value("require-all"), true),
        role(e, "role"),
        e.attribute("action"),
        e.attribute("score").map(CibSets::score),
        named(e),
        e.attribute("ordering", "group").equals("listed"));
  }

  private Constraint ticket(XmlElement e) {
    List<ResourceSet> sets =
        new ArrayList<>(e.all("resource_set").stream().map(this::set).toList());
    e.attribute("rsc")
        .ifPresent(rsc ->
            sets.add(
                new ResourceSet(
                    e.id(),
                    List.of(parts.meant(rsc)),
                    false,
                    false,
                    role(e, "rsc-role"),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    false)));
    boolean promoted = sets.stream().anyMatch(set -> set.role().equals(Optional.of(Role.PROMOTED)));
    LossPolicy policy =
        switch (e.attribute("loss-policy", promoted ? "demote" : "stop")) {
          case "demote" -> LossPolicy.DEMOTE;
          case "fence" -> LossPolicy.FENCE;
          case "freeze" -> LossPolicy.FREEZE;
          default -> LossPolicy.STOP;
        };
    return new Constraint.Ticket(e.id(), e.required("ticket"), sets, policy, e.position());
  }
}
