package ha.pacemaker.cib;

import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.ActionReference;
import ha.model.definition.Constraint.LossPolicy;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.Reference;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.key.Spelling;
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

  private static Optional<Boolean> flag(XmlElement e, String attribute) {
    return e.attribute(attribute).map(text -> OptionValues.flag(text, true));
  }

  private Reference reference(XmlElement e, String side) {
    return new Reference(
        parts.meant(e.required(side)), role(e, side + "-role"), number(e, side + "-instance"));
  }

  private ActionReference action(XmlElement e, String side, String action) {
    return new ActionReference(
        parts.meant(e.required(side)), action, number(e, side + "-instance"));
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
          e.id(), score, whole(e), flag(e, "influence"), e.position());
    }
    return new Constraint.Colocation(
        e.id(),
        reference(e, "rsc"),
        reference(e, "with-rsc"),
        score,
        e.attribute("node-attribute", ""),
        flag(e, "influence"),
        e.position());
  }

  private static Optional<Integer> number(XmlElement e, String attribute) {
    Optional<String> text = e.attribute(attribute);
    if (text.isPresent() && !text.get().matches("[+-]?\\d{1,9}")) {
      throw new IllegalArgumentException(
          e.position() + ": " + attribute + " is '" + text.get() + "', but a number is expected");
    }
    return text.map(Integer::parseInt);
  }

  private Constraint order(XmlElement e) {
    OrderingKind kind = kind(e);
    Optional<Boolean> symmetrical = flag(e, "symmetrical");
    if (!e.all("resource_set").isEmpty()) {
      return new Constraint.OrderSets(e.id(), kind, symmetrical, whole(e), e.position());
    }
    String firstAction = e.attribute("first-action", "start");
    return new Constraint.Order(
        e.id(),
        action(e, "first", firstAction),
        action(e, "then", e.attribute("then-action", firstAction)),
        kind,
        symmetrical,
        flag(e, "require-all"),
        e.position());
  }

  /** The kind of an ordering, which its score can imply. A set's kind applies only to that set. */
  private static OrderingKind kind(XmlElement order) {
    boolean optional = CibSets.score(order.attribute("score", "1")).value() == 0;
    return named(order).orElse(optional ? OrderingKind.OPTIONAL : OrderingKind.MANDATORY);
  }

  private static Optional<OrderingKind> named(XmlElement e) {
    return e.attribute("kind")
        .map(text -> text.toLowerCase(Locale.ROOT))
        .map(text -> Spelling.find(OrderingKind.class, text).orElse(OrderingKind.MANDATORY));
  }

  /** The sets before the first one that names an ignored part of a clone. */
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
    String written = e.attribute("loss-policy", promoted ? "demote" : "stop");
    LossPolicy policy = Spelling.find(LossPolicy.class, written).orElse(LossPolicy.STOP);
    return new Constraint.Ticket(e.id(), e.required("ticket"), sets, policy, e.position());
  }
}
