package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.Rule;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.message.Fix;
import ha.model.ownership.UnreplicatedDisk;
import ha.model.ownership.VolumeConflict;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Decision;
import ha.model.plan.Meaning.TicketMissing;
import ha.model.plan.Meaning.Together;
import ha.model.plan.Meaning.Together.Relation;
import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Explains each reason that bans a resource from a node or lowers its score there. */
final class BanExplainer {
  /** Rules that ban a node without recording a score. */
  private static final Set<String> UNSCORED =
      Set.of("asymmetric", "failed-stop", "fatal-error", "hard-error", "on-fail");

  /** Rules that depend on the placement of other resources. */
  private static final Set<String> FOLLOWING = Set.of("colocation", "group");

  private final PlanFacts known;
  private final NodeStateExplainer nodes;
  private final FailureExplainer failures;
  private final ConstraintPartners partners;
  private final CapacityExplainer capacity;

  BanExplainer(PlanFacts known) {
    this.known = known;
    this.nodes = new NodeStateExplainer(known);
    this.failures = new FailureExplainer(known);
    this.partners = new ConstraintPartners(known);
    this.capacity = new CapacityExplainer(known);
  }

  /** Describes the reason and its remedies, without the node's name. */
  Cause cause(Reason reason, ResourceId resource, NodeName node) {
    return new VmExplainer(known)
        .cause(reason, resource, node)
        .orElseGet(() -> general(reason, resource, node));
  }

  private Cause general(Reason reason, ResourceId resource, NodeName node) {
    return switch (reason.rule()) {
      case "node", "clone" ->
          reason.meaning() instanceof Unavailable state
              ? nodes.cause(state)
              : plain(reason, reason.text());
      case "location" -> location(reason, resource, node);
      case "colocation" -> colocation(reason, resource, node);
      case "group" -> group(reason, resource, node);
      case "utilization" -> capacity.cause(reason, resource, node);
      case "failures" -> failures.tooMany(reason, resource, node);
      case "failed-stop" -> failedStop(resource, node);
      case "hard-error", "fatal-error", "on-fail" -> agentSays(reason, resource, node);
      case "ticket" -> ticket(reason);
      case "asymmetric" -> asymmetric(resource, node);
      case "health" ->
          plain(
              reason,
              "the node is unhealthy",
              Remedy.of(
                  Fix.hactl("history", node).after("check the health attributes of " + node)));
      case "discovery" ->
          plain(
              reason,
              reason.text(),
              Remedy.act("check 'discovery' in the location constraints of the resource"));
      default -> plain(reason, reason.text());
    };
  }

  private static Cause plain(Reason reason, String text, Remedy... remedies) {
    return new Cause(text, reason.position(), List.of(remedies));
  }

  // ---- location ------------------------------------------------------------------------------

  private Cause location(Reason reason, ResourceId resource, NodeName node) {
    int score = PlanFacts.score(reason).value();
    boolean never = PlanFacts.score(reason).isMinusInfinite();
    String id = constraint(reason);
    Constraint found = known.constraint(reason.definition()).orElse(null);
    if (Move.isKey(id)) {
      return plain(
          reason,
          "it is being moved" + known.ordered(id),
          Remedy.wait("the move ends when the resource runs on its new node"));
    }
    if (id.startsWith(VolumeConflict.CONSTRAINT)) {
      return plain(reason, "its disk is not its own volume; see hactl status");
    }
    if (id.startsWith(UnreplicatedDisk.CONSTRAINT)) {
      return plain(reason, "one of its disks is not replicated to that node; see hactl status");
    }
    if (id.startsWith("replica-behind/")) {
      return plain(
          reason,
          "its replica on that node is outdated; another replica has newer data",
          Remedy.wait(
              "the ban ends when the replica is in sync (see hactl drbd status); if the other"
                  + " replica is permanently lost, hactl drbd resolve discards the newer data of"
                  + " the lost replica"));
    }
    if (!(found instanceof Constraint.Location location)) {
      return plain(reason, reason.text());
    }
    String word =
        never
            ? "it is banned from the node"
            : score < 0
                ? "it avoids the node (" + score + ")"
                : "it prefers the node (" + reason.score().map(Object::toString).orElse("") + ")";
    return switch (location.preference()) {
      case Preference.OfNode ignored -> ofNode(reason, resource, node, word);
      case Preference.ByRule rules -> byRule(reason, location, rules, node, word);
    };
  }

  private Cause ofNode(Reason reason, ResourceId resource, NodeName node, String word) {
    Score score = PlanFacts.score(reason);
    String id = constraint(reason);
    String top = known.top(resource).value();
    boolean wish = id.equals(top + "-avoids-" + node) || id.equals(top + "-prefers-" + node);
    String name = wish ? (score.value() < 0 ? "avoids" : "prefers") : "location " + id;
    Remedy edit =
        Remedy.edit(
            reason.position(),
            wish
                ? "remove " + node + " from '" + name + "' of " + top
                : "remove the constraint " + id + ", or reduce its score");
    String written =
        score.isMinusInfinite()
            ? "never"
            : score.isInfinite() ? "always" : Integer.toString(Math.abs(score.value()));
    return plain(
        reason, word + ": " + name + (wish ? ": {" + node + ": " + written + "}" : ""), edit);
  }

  private Cause byRule(
      Reason reason,
      Constraint.Location location,
      Preference.ByRule rules,
      NodeName node,
      String word) {
    for (Preference.ScoredRule scored : rules.rules()) {
      RuleText words = new RuleText(scored.rule(), known.attributes(node), known.now);
      boolean mine = reason.score().equals(Optional.of(scored.score()));
      if (!words.holds() || !(mine || scored.scoreAttribute().isPresent())) {
        continue;
      }
      List<Remedy> remedies = new ArrayList<>();
      words
          .ends()
          .ifPresent(at -> remedies.add(Remedy.wait("the rule ends at " + RuleText.moment(at))));
      words.attributes().forEach(a -> remedies.add(attribute(a, node)));
      remedies.add(Remedy.edit(location.position(), "change the rule of " + location.id()));
      String because = words.text();
      return plain(
          reason,
          word + (because.isEmpty() ? "" : " because " + because) + ": location " + location.id(),
          remedies.toArray(Remedy[]::new));
    }
    return plain(reason, reason.text());
  }

  private Remedy attribute(Rule.Expression.Attribute condition, NodeName node) {
    String name = condition.attribute();
    String change =
        condition.comparison() == Rule.Comparison.NOT_EQUAL && condition.value().isPresent()
            ? "set " + name + ": " + condition.value().get()
            : "change " + name;
    return known.transientAttribute(node, name).isPresent()
        ? Remedy.act(
            "the attribute "
                + name
                + " is set by an agent on "
                + node
                + "; check why it has this value")
        : Remedy.edit(known.position(node), change + " in the attributes of " + node);
  }

  // ---- colocation ----------------------------------------------------------------------------

  private Cause noCopy(Reason reason, ResourceId copied, NodeName node) {
    boolean elsewhere = placeOf(copied).isPresent();
    return plain(
        reason,
        "it must run with an instance of "
            + copied
            + (elsewhere ? ", but no instance runs on that node" : ", but no instance is running")
            + cited(reason),
        elsewhere
            ? Remedy.hactl("explain", copied, "--on", node)
            : Remedy.hactl("explain", copied));
  }

  private Cause colocation(Reason reason, ResourceId resource, NodeName node) {
    Optional<ResourceId> partner = partners.of(reason, resource);
    if (partner.isEmpty()) {
      return unwritten(reason);
    }
    if (!(reason.meaning() instanceof Together together)) {
      return elsewhere(reason, partner.get(), node);
    }
    String other = partner.get().value();
    return switch (together.bond()) {
      case WISHES -> wish(reason, together.other(), resource, node);
      case NOT_PROMOTED -> notPromoted(reason, resource, other, node);
      case NOWHERE ->
          plain(
              reason,
              "it must run with " + other + ", which is not running" + cited(reason),
              Remedy.hactl("explain", other));
      case NO_COPY_THERE, NO_COPY_TO_PAIR_WITH -> noCopy(reason, partner.get(), node);
      case THERE -> there(reason, other);
      case ELSEWHERE, NOT_IN_ROLE -> elsewhere(reason, partner.get(), node);
    };
  }

  private Cause notPromoted(Reason reason, ResourceId resource, String other, NodeName node) {
    // A VM takes its own volume along.
    String moved =
        MigrationVolumes.of(known.definitions).containsValue(resource) ? resource.value() : other;
    boolean elsewhere = known.decisions(other).stream().anyMatch(known::isPromoted);
    return plain(
        reason,
        "it must run with the promoted instance of "
            + other
            + (elsewhere ? ", which is on another node" : ", but no instance is promoted")
            + cited(reason),
        elsewhere ? Remedy.hactl("migrate", moved, "--to", node) : Remedy.hactl("explain", other));
  }

  private Cause there(Reason reason, String other) {
    String where = " with " + other + ", which runs there" + cited(reason);
    Remedy move = Remedy.hactl("migrate", other);
    return reason.score().filter(score -> !score.isMinusInfinite()).isPresent()
        ? plain(reason, "it prefers not to run" + where, move)
        : plain(
            reason,
            "it must not run" + where,
            move,
            Remedy.edit(reason.position(), "give the constraint a score to make it a preference"));
  }

  private Cause elsewhere(Reason reason, ResourceId other, NodeName node) {
    String where = placeOf(other).map(n -> " on " + n).orElse(" on another node");
    if (known.decisions(other.value()).stream().anyMatch(d -> d.to().equals(Optional.of(node)))) {
      return plain(
          reason,
          "only another instance can run with the instance of "
              + other
              + " on that node"
              + cited(reason));
    }
    boolean must = PlanFacts.score(reason).isMinusInfinite();
    return plain(
        reason,
        (must ? "it must run" : "it prefers to run")
            + " with "
            + other
            + ", which is"
            + where
            + cited(reason),
        moving(other, node));
  }

  /** Explains an implicit colocation between the parts of a bundle. */
  private Cause unwritten(Reason reason) {
    if (reason.meaning() instanceof Together together
        && (together.bond() == Relation.NOWHERE || together.bond() == Relation.WISHES)
        && !known.decisions(together.other().value()).isEmpty()) {
      String other = together.other().value();
      return plain(
          reason,
          "it must run with " + other + ", which is not running",
          Remedy.hactl("explain", other));
    }
    return plain(reason, reason.text());
  }

  /** Suggests a move to the node, or the explain command if the move is not allowed. */
  private Remedy moving(ResourceId resource, NodeName node) {
    boolean free =
        known.decisions(resource.value()).stream()
            .flatMap(d -> d.nodes().stream())
            .allMatch(v ->
                v.node().equals(node)
                    ? !v.score().isMinusInfinite()
                    : !v.score().isInfinite() || v.score().isMinusInfinite());
    return free
        ? Remedy.hactl("migrate", resource, "--to", node)
        : Remedy.hactl("explain", resource, "--on", node);
  }

  static String cited(Reason reason) {
    return reason.definition().map(id -> " (constraint " + id + ")").orElse("");
  }

  /** The ID of the constraint that caused the reason. */
  private static String constraint(Reason reason) {
    return reason.definition().orElse("");
  }

  private Optional<NodeName> placeOf(ResourceId resource) {
    return known.decisions(resource.value()).stream()
        .flatMap(d -> d.to().or(d::from).stream())
        .findFirst();
  }

  private Cause group(Reason reason, ResourceId resource, NodeName node) {
    if (!(reason.meaning() instanceof Together together)) {
      return plain(reason, reason.text());
    }
    if (together.bond() == Relation.WISHES) {
      return wish(reason, together.other(), resource, node);
    }
    String group = known.top(resource).value();
    return plain(
        reason,
        "it must run with the earlier members of group " + group + ": " + together.state(),
        together.bond() == Relation.NOWHERE
            ? Remedy.hactl("explain", group)
            : Remedy.hactl("migrate", group, "--to", node));
  }

  /** Explains how a dependent resource's preferences affect this resource. */
  private Cause wish(Reason reason, ResourceId dependent, ResourceId resource, NodeName node) {
    String start = "it is colocated with ";
    for (Decision d : known.decisions(dependent.value())) {
      Optional<Reason> veto =
          PlanFacts.contributions(d, node)
              .filter(c -> PlanFacts.score(c).isMinusInfinite())
              .filter(c -> !isWish(c) && !speaksOf(c, resource))
              .findFirst();
      if (veto.isPresent()) {
        Cause why = cause(veto.get(), d.base(), node);
        return new Cause(
            start + dependent + ", which cannot run there: " + why.text(),
            why.position(),
            why.remedies());
      }
    }
    boolean pulls = PlanFacts.score(reason).value() > 0;
    return plain(
        reason,
        start + dependent + (pulls ? ", which prefers the node" : ", which avoids the node"));
  }

  private static boolean isWish(Reason reason) {
    return reason.meaning() instanceof Together together && together.bond() == Relation.WISHES;
  }

  private static boolean speaksOf(Reason reason, ResourceId resource) {
    return ConstraintPartners.other(reason.meaning())
        .filter(other -> other.base().equals(resource.base()))
        .isPresent();
  }

  // ---- others --------------------------------------------------------------------------------

  private Cause failedStop(ResourceId resource, NodeName node) {
    String how = failures.lastFailure(resource, node).orElse("stop failed");
    return failures.blocked(
        resource, Optional.of(node), how + ", so it may still be running there");
  }

  private Cause agentSays(Reason reason, ResourceId resource, NodeName node) {
    String base = resource.base();
    String how =
        failures.lastFailure(resource, node).map(w -> ": " + w).orElse(": " + reason.text());
    return plain(
        reason,
        "the resource agent cannot run the resource" + how,
        FailureExplainer.findCause(resource),
        Remedy.hactl("cleanup", base));
  }

  private Cause ticket(Reason reason) {
    if (!(reason.meaning() instanceof TicketMissing missing)) {
      return plain(reason, reason.text());
    }
    String ticket = missing.ticket();
    return plain(
        reason,
        missing.text(),
        Remedy.act("make sure that no other site has the ticket " + ticket),
        Remedy.hactl("ticket", "grant", ticket),
        Remedy.edit(reason.position(), "or remove the constraint " + constraint(reason)));
  }

  private Cause asymmetric(ResourceId resource, NodeName node) {
    String top = known.top(resource).value();
    return Cause.of(
        "no constraint allows the resource on that node, and an asymmetric cluster requires such a"
            + " constraint",
        Remedy.edit(known.position(resource), "add 'prefers: {" + node + ": 100}' to " + top));
  }

  /**
   * The distinct reasons that ban the resource from the node, with the node's own state first. If
   * the node is unavailable, colocation reasons are omitted because they have the same cause.
   */
  List<Cause> against(Decision decision, NodeName node) {
    List<Reason> reasons =
        PlanFacts.contributions(decision, node)
            .filter(BanExplainer::forbids)
            .filter(c -> !c.rule().equals("target-role"))
            .toList();
    boolean unusable = reasons.stream().anyMatch(BanExplainer::isOfNode);
    boolean failed = reasons.stream().anyMatch(c -> c.rule().equals("failures"));
    return reasons.stream()
        .filter(c -> !unusable || !FOLLOWING.contains(c.rule()))
        .filter(c -> !failed || !c.rule().equals("hard-error")) // duplicates the failure
        .sorted(Comparator.comparing((Reason c) -> !isOfNode(c)))
        .map(c -> cause(c, decision.base(), node))
        .distinct()
        .limit(3)
        .toList();
  }

  private static boolean isOfNode(Reason reason) {
    return reason.meaning() instanceof Unavailable;
  }

  private static boolean forbids(Reason reason) {
    return reason.score().map(Score::isMinusInfinite).orElse(UNSCORED.contains(reason.rule()));
  }
}
