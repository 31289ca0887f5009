package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Assessment;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Place;
import ha.model.plan.Decision;
import ha.model.plan.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Explains the state of resources. */
final class ResourceExplainer {
  private static final int MAX_CAUSES = 3;

  private final PlanFacts known;
  private final DecisionExplainer decisionCauses;
  private final PlacementExplainer places;
  private final WaitExplainer waits;

  ResourceExplainer(PlanFacts known) {
    BanExplainer bans = new BanExplainer(known);
    this.known = known;
    this.decisionCauses = new DecisionExplainer(known, bans);
    this.places = new PlacementExplainer(known, bans);
    this.waits = new WaitExplainer(known);
  }

  /** One answer per primitive, or for a single instance if that was requested. */
  List<Answer> of(List<Decision> decisions) {
    return PlanFacts.alike(decisions).stream()
        .map(all -> all.size() == 1 ? one(all.getFirst()) : copies(all))
        .toList();
  }

  private Answer one(Decision d) {
    List<Cause> causes = causes(d);
    List<Place> nodes = places.of(List.of(d)).stream().map(p -> saidOnce(p, causes)).toList();
    return new Answer(d.resource().value(), assessment(d), headline(d, causes), causes, nodes);
  }

  /** Removes remedies from the node's entry that the main causes already list. */
  private static Place saidOnce(Place place, List<Cause> causes) {
    List<Cause> shorter =
        place.causes().stream()
            .map(c ->
                causes.stream().anyMatch(said -> said.remedies().equals(c.remedies()))
                    ? Cause.at(c.position(), c.text())
                    : c)
            .toList();
    return new Place(place.name(), place.verdict(), shorter);
  }

  private List<Cause> causes(Decision d) {
    List<Cause> causes = new ArrayList<>(decisionCauses.of(d));
    new VmExplainer(known).misplaced(d).ifPresent(causes::add);
    if (!d.blocked()) {
      waits.of(d).ifPresent(causes::add);
    }
    return causes.stream().limit(MAX_CAUSES).toList();
  }

  private String headline(Decision d, List<Cause> causes) {
    String text = d.resource() + " " + state(d);
    boolean nowhere = DecisionExplainer.isDown(d) && causes.isEmpty();
    if (nowhere && isSpare(d)) {
      return text
          + (isShort(d)
              ? ": no node is available for this instance"
              : ": every node already has the maximum number of instances");
    }
    return nowhere ? text + ": it cannot run on any node" : text;
  }

  private String state(Decision d) {
    String from = d.from().map(NodeName::value).orElse("");
    String to = d.to().map(NodeName::value).orElse("");
    String here = to.isEmpty() ? from : to;
    boolean can = !d.blocked() || PlacementExplainer.isJoining(d);
    return switch (d.kind()) {
      case STAY -> stays(d, here);
      case REMAIN_STOPPED -> can ? "is stopped" : "is stopped and blocked";
      case START -> about(can, "start", "on " + here);
      case STOP -> from.isEmpty() ? "is stopped" : about(can, "stop", "on " + from);
      case RESTART -> about(can, "restart", "on " + here);
      case RECOVER ->
          "failed"
              + (from.isEmpty() ? "" : " on " + from)
              + (can ? " and is about to start again on " : " and cannot start again on ")
              + here;
      case MOVE -> about(can, "move", "from " + from + " to " + to);
      case MIGRATE -> "is about to migrate live from " + from + " to " + to;
      case PROMOTE -> about(can, "be promoted", "on " + here);
      case DEMOTE -> about(can, "be demoted", "on " + from);
      case RE_PROMOTE -> "is about to be demoted and promoted again on " + here;
      case RELOAD -> "is about to reload its changed parameters on " + here;
    };
  }

  private static String about(boolean can, String what, String where) {
    return can
        ? "is about to " + what + " " + where
        : "should " + what + " " + where + ", but cannot";
  }

  private String stays(Decision d, String here) {
    if (d.blocked()) {
      return "is blocked on " + here;
    }
    return (known.isPromoted(d) ? "is promoted on " : "runs on ") + here;
  }

  private static Assessment assessment(Decision d) {
    if (d.blocked()) {
      return PlacementExplainer.isJoining(d) ? Assessment.WAITING : Assessment.WRONG;
    }
    if (d.reasons().stream().anyMatch(r -> r.rule().equals("no-fence-device"))) {
      return Assessment.WRONG;
    }
    boolean wanted =
        d.reasons().stream()
            .anyMatch(r -> r.rule().equals("target-role") || r.rule().equals("stop-all-resources"));
    return switch (d.kind()) {
      case STAY -> Assessment.FINE;
      case REMAIN_STOPPED, STOP ->
          wanted || (isSpare(d) && !isShort(d)) ? Assessment.FINE : Assessment.WRONG;
      case START, RESTART, RECOVER, MOVE, MIGRATE, PROMOTE, DEMOTE, RE_PROMOTE, RELOAD ->
          Assessment.WAITING;
    };
  }

  // ---- copies --------------------------------------------------------------------------------

  /** One combined answer for all instances of an anonymous clone. */
  private Answer copies(List<Decision> all) {
    ResourceId top = known.top(all.getFirst().base());
    TreeSet<String> nodes = new TreeSet<>();
    for (Decision d : all) {
      for (Placement p : known.plan.placement()) {
        if (p.resource().equals(d.resource())) {
          p.node().ifPresent(n -> nodes.add(n + (p.role() == Role.PROMOTED ? " (promoted)" : "")));
        }
      }
    }
    List<Decision> changing =
        all.stream().filter(d -> nodes.isEmpty() || d.blocked() || isChanging(d)).toList();

    boolean blocked = all.stream().anyMatch(Decision::blocked);
    String name = all.getFirst().base() + (top.equals(all.getFirst().base()) ? "" : " of " + top);
    boolean changes = changing.stream().anyMatch(ResourceExplainer::isChanging);
    String headline =
        nodes.isEmpty()
            ? name + (changes ? " is about to stop on all nodes" : " is not running on any node")
            : name + (changes ? " will run on " : " runs on ") + String.join(", ", nodes);
    List<Cause> causes =
        changing.stream().flatMap(d -> causes(d).stream()).distinct().limit(MAX_CAUSES).toList();
    Assessment assessment =
        blocked || nodes.isEmpty()
            ? Assessment.WRONG
            : changing.isEmpty() ? Assessment.FINE : Assessment.WAITING;
    return new Answer(top.value(), assessment, headline, causes, places.of(all));
  }

  private static boolean isChanging(Decision d) {
    return d.kind() != Decision.Kind.STAY && d.kind() != Decision.Kind.REMAIN_STOPPED;
  }

  /** Whether no node is left for this instance, which is not an error. */
  private static boolean isSpare(Decision d) {
    return d.kind() == Decision.Kind.REMAIN_STOPPED
        && d.nodes().stream()
            .allMatch(v -> v.contributions().stream().anyMatch(c -> c.rule().startsWith("clone")));
  }

  /** Whether an unavailable node reduces the number of instances. */
  private static boolean isShort(Decision d) {
    return d.nodes().stream()
        .flatMap(v -> v.contributions().stream())
        .anyMatch(c -> c.rule().equals("node"));
  }

  /** The answer with one node only. */
  static Answer only(Answer answer, NodeName node) {
    return new Answer(
        answer.subject(),
        answer.mood(),
        answer.headline(),
        answer.causes(),
        answer.places().stream().filter(p -> p.name().equals(node.value())).toList());
  }

  /** The node's verdict for a set of anonymous instances. Empty if it was not considered. */
  Optional<Place> on(NodeName node, List<Decision> alike) {
    return places.of(alike).stream().filter(p -> p.name().equals(node.value())).findFirst();
  }
}
