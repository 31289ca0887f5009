package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.Score;
import ha.model.definition.OptionNames;
import ha.model.definition.SourcePosition;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.message.Fix;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Place;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Answer.Verdict;
import ha.model.plan.Decision;
import ha.model.plan.Meaning.NoPromotionScore;
import ha.model.plan.NodeVerdict;
import ha.model.plan.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Explains for each node whether a resource can run there. */
record PlacementExplainer(PlanFacts known, BanExplainer bans) {
  private static final Set<String> LEFT_ALONE =
      Set.of("maintenance", "unmanaged", "no-fence-device");

  private static final Comparator<Place> BEST_FIRST = Comparator.comparing(Place::verdict);

  /** All nodes, the current one first. Anonymous instances share the best verdict for each node. */
  List<Place> of(List<Decision> alike) {
    Map<String, Place> best = new LinkedHashMap<>();
    for (Decision d : alike) {
      for (NodeVerdict verdict : d.nodes()) {
        Place place = place(d, verdict);
        best.merge(place.name(), place, (a, b) -> BEST_FIRST.compare(b, a) < 0 ? b : a);
      }
    }
    return best.values().stream().sorted(BEST_FIRST).toList();
  }

  private Place place(Decision d, NodeVerdict verdict) {
    NodeName node = verdict.node();
    List<Cause> against = bans.against(d, node);
    if (d.blocked() && !isJoining(d)) {
      return whileBlocked(d, node, against);
    }
    if (d.activeOn().contains(node)) {
      boolean leaves = d.to().filter(node::equals).isEmpty() && isLeaving(d);
      return new Place(
          node.value(), Verdict.HERE, leaves || !against.isEmpty() ? against : stays(d, verdict));
    }
    if (d.to().filter(node::equals).isPresent()) {
      return new Place(node.value(), Verdict.NEXT, inFavour(d, verdict));
    }
    if (!against.isEmpty()) {
      return new Place(node.value(), Verdict.NO, against);
    }
    boolean wantedDown = verdict.score().isMinusInfinite();
    Optional<Cause> notChosen = new VmExplainer(known).notChosen(d, node);
    if (notChosen.isPresent()) {
      Stream<Cause> avoided =
          verdict.contributions().stream()
              .filter(c -> PlanFacts.score(c).value() < 0)
              .map(c -> bans.cause(c, d.base(), node));
      return new Place(
          node.value(), Verdict.POSSIBLE, Stream.concat(notChosen.stream(), avoided).toList());
    }
    if (!wantedDown && verdict.score().compareTo(Score.ZERO) < 0) {
      return new Place(node.value(), Verdict.NO, unwanted(d, verdict));
    }
    return new Place(
        node.value(),
        Verdict.POSSIBLE,
        wantedDown || isLeftAlone(d) ? List.of() : beaten(d, verdict));
  }

  /** Whether the resource only waits for a joining node, which needs no intervention. */
  static boolean isJoining(Decision d) {
    return d.reasons().stream().findFirst().map(r -> r.rule().equals("joining")).orElse(false);
  }

  /** Scores are not compared for a blocked resource, because it cannot move. */
  private static Place whileBlocked(Decision d, NodeName node, List<Cause> against) {
    if (d.activeOn().contains(node)) {
      return new Place(node.value(), Verdict.HERE, List.of());
    }
    if (!against.isEmpty()) {
      return new Place(node.value(), Verdict.NO, against);
    }
    if (d.activeOn().isEmpty()) {
      return new Place(node.value(), Verdict.POSSIBLE, List.of());
    }
    String where = Phrases.all(d.activeOn());
    return new Place(
        node.value(), Verdict.NO, List.of(Cause.of("it may still be running on " + where)));
  }

  /** The reasons for staying on the node, preceded by the role if the resource is promotable. */
  private List<Cause> stays(Decision d, NodeVerdict verdict) {
    List<Cause> causes = new ArrayList<>();
    if (known.isPromotable(d.base())) {
      causes.add(promotion(d, verdict.node()));
    }
    causes.addAll(inFavour(d, verdict));
    return causes;
  }

  private Cause promotion(Decision d, NodeName node) {
    if (known.isPromoted(d)) {
      return Cause.of("promoted");
    }
    Optional<Reason> reason = d.reasons().stream().findFirst();
    if (reason.filter(r -> r.meaning() instanceof NoPromotionScore).isPresent()) {
      return Cause.of(
          "not promoted: its agent has not set a promotion score on that node",
          Remedy.of(
              Fix.hactl("history", d.base()).after("check the state of the resource on " + node)));
    }
    return Cause.at(
        reason.map(Reason::position).orElse(SourcePosition.NONE),
        "not promoted" + reason.map(r -> ": " + r.text()).orElse(""));
  }

  /** Whether the cluster currently does not manage the resource. */
  private static boolean isLeftAlone(Decision d) {
    return d.reasons().stream().anyMatch(r -> LEFT_ALONE.contains(r.rule()));
  }

  private static boolean isLeaving(Decision d) {
    return switch (d.kind()) {
      case STOP, MOVE, MIGRATE, RECOVER -> true;
      case STAY, REMAIN_STOPPED, START, RESTART, PROMOTE, DEMOTE, RE_PROMOTE, RELOAD -> false;
    };
  }

  /** The positive contributions to the node's score. */
  private List<Cause> inFavour(Decision d, NodeVerdict verdict) {
    return verdict.contributions().stream()
        .filter(c -> PlanFacts.score(c).value() > 0)
        .filter(c -> !new VmExplainer(known).isAboutItsDisk(c, d.base()))
        .map(c -> pro(d, c, verdict.node()))
        .distinct()
        .limit(3)
        .toList();
  }

  private Cause pro(Decision d, Reason reason, NodeName node) {
    Score score = PlanFacts.score(reason);
    if (reason.rule().equals("stickiness")) {
      return Cause.at(
          known
              .option(d.base(), OptionNames.Resource.STICKINESS)
              .map(PlanFacts.Option::position)
              .orElse(SourcePosition.NONE),
          "it already runs on that node, which adds a stickiness of " + score);
    }
    if (reason.rule().equals("promotion")) {
      return Cause.of("its agent reports a promotion score of " + score);
    }
    Cause cause = bans.cause(reason, d.base(), node);
    return Cause.at(cause.position(), cause.text());
  }

  private List<Cause> unwanted(Decision d, NodeVerdict verdict) {
    List<Cause> causes = new ArrayList<>();
    causes.add(Cause.of("its total score on that node is negative (" + verdict.score() + ")"));
    verdict.contributions().stream()
        .filter(c -> PlanFacts.score(c).value() < 0)
        .map(c -> bans.cause(c, d.base(), verdict.node()))
        .forEach(causes::add);
    return causes;
  }

  /** Why another node was chosen. */
  private List<Cause> beaten(Decision d, NodeVerdict verdict) {
    Optional<NodeName> chosen = PlanFacts.destination(d);
    Optional<NodeVerdict> winner =
        d.nodes().stream().filter(v -> chosen.equals(Optional.of(v.node()))).findFirst();
    if (winner.isEmpty()) {
      return List.of();
    }
    String top = known.top(d.base()).value();
    List<Remedy> remedies = new ArrayList<>();
    if (!d.activeOn().isEmpty()) {
      remedies.add(Remedy.hactl("migrate", top, "--to", verdict.node()));
    }
    Optional<String> order =
        winner.get().contributions().stream()
            .flatMap(c -> c.definition().filter(Move::isKey).stream())
            .findFirst();
    if (order.isPresent()) {
      String text = "a move request assigns it to " + chosen.get() + known.ordered(order.get());
      return List.of(new Cause(text, SourcePosition.NONE, remedies));
    }
    Score here = verdict.score();
    Score there = winner.get().score();
    boolean same = here.equals(there);
    String text =
        same
            ? "the node has the same score as " + chosen.get() + ", which was chosen"
            : chosen.get()
                + " has a higher score: "
                + there
                + detail(d, winner.get())
                + " versus "
                + here
                + detail(d, verdict);
    remedies.add(
        Remedy.edit(
            known.position(d.base()),
            there.isInfinite()
                ? "remove the preference for " + chosen.get() + " from " + top
                : "to prefer this node permanently, add 'prefers: {"
                    + verdict.node()
                    + ": "
                    + needed(verdict, there)
                    + "}' to "
                    + top));
    return List.of(new Cause(text, SourcePosition.NONE, remedies));
  }

  /** The minimum 'prefers' score that makes this node win. */
  private static int needed(NodeVerdict verdict, Score there) {
    int own =
        verdict.contributions().stream()
            .filter(c -> c.rule().equals("location"))
            .filter(c ->
                c.definition().map(id -> id.endsWith("-prefers-" + verdict.node())).orElse(false))
            .mapToInt(c -> PlanFacts.score(c).value())
            .sum();
    return there.value() - verdict.score().value() + own + 1;
  }

  private String detail(Decision d, NodeVerdict verdict) {
    List<String> parts =
        verdict.contributions().stream()
            .filter(c -> PlanFacts.score(c).value() != 0)
            .map(c -> word(d, c))
            .distinct()
            .limit(3)
            .toList();
    return parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")";
  }

  private String word(Decision d, Reason c) {
    String id = c.definition().orElse("");
    String top = known.top(d.base()).value();
    String name =
        id.startsWith(top + "-prefers-")
            ? "prefers"
            : id.startsWith(top + "-avoids-") ? "avoids" : id.isEmpty() ? c.rule() : id;
    return name + " " + PlanFacts.score(c);
  }
}
