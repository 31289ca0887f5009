package ha.core.api.whatif;

import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.WhatIfAnswer;
import ha.api.WhatIfAnswer.Fate;
import ha.api.WhatIfAnswer.ResourceFate;
import ha.api.WhatIfRequest;
import ha.core.api.view.ApiView;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PlanInputs;
import ha.membership.ledger.Electorate;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.snapshot.CannotRun;
import ha.model.snapshot.Snapshot;
import ha.policy.whatif.FailingStarts;
import ha.policy.whatif.Injection;
import ha.policy.whatif.WhatIf;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Predicts the result of losing nodes now, with one plan made from the current state. The policy
 * engine assumes that fencing succeeds; this class also considers whether the fence devices work.
 */
public final class WhatIfHandler {
  private static final Set<Decision.Kind> INTERRUPTING =
      EnumSet.of(Decision.Kind.RESTART, Decision.Kind.RECOVER, Decision.Kind.RE_PROMOTE);

  /** The maximum number of resources that a summary names. */
  private static final int MAX_NAMED = 3;

  private final SurvivingNodes survivors;
  private final Plan plan;
  private final List<CannotRun> failing;

  /** True if no action would run. The plan then shows only the current placement. */
  private final boolean frozen;

  private WhatIfHandler(
      SurvivingNodes survivors, Plan plan, List<CannotRun> failing, boolean frozen) {
    this.failing = failing;
    this.frozen = frozen;
    this.survivors = survivors;
    this.plan = plan;
  }

  public static WhatIfAnswer answer(WhatIfRequest request, ApiView s, Decider decider)
      throws Refusal {
    Definitions definitions = s.requireLeader();
    if (request.lost().isEmpty()) {
      throw Refusal.invalid("the field 'lost' is empty", "send {\"lost\": [\"NODE\"]}");
    }
    Electorate electorate = Electorate.of(definitions);
    for (NodeName node : request.lost()) {
      if (!electorate.nodes().containsKey(node)) {
        throw new Refusal(RequestError.NO_SUCH_NODE, "no node '" + node + "'", Fix.hactl("status"));
      }
    }
    return predict(request.lost(), s, definitions, s.planInputs(definitions), decider)
        .answer(request, s, definitions);
  }

  static WhatIfHandler predict(
      List<NodeName> lost, ApiView s, Definitions definitions, PlanInputs now, Decider decider) {
    SurvivingNodes survivors = SurvivingNodes.of(s, definitions, lost);
    List<Injection> injections = new ArrayList<>();
    survivors.dead().forEach(node -> injections.add(new Injection.NodeDown(node)));
    Snapshot then = WhatIf.apply(now.definitions(), now.snapshot(), s.at(), injections).snapshot();
    PlanInputs led = new PlanInputs(now.definitions(), then, s.at());
    Optional<PlanInputs> acting =
        survivors.noQuorum().isEmpty() ? Optional.of(led) : led.withoutQuorum(definitions);
    Plan plan = acting.orElse(led).decide(decider);
    return new WhatIfHandler(
        survivors, plan, new FailingStarts(now.definitions(), then, plan).all(), acting.isEmpty());
  }

  Plan plan() {
    return plan;
  }

  /** True if the remaining nodes have quorum and can fence the lost ones. */
  boolean recovers() {
    return survivors.noQuorum().isEmpty() && survivors.unfenced().isEmpty();
  }

  List<ResourceFate> fates() {
    Map<ResourceId, List<Decision>> copies = new LinkedHashMap<>();
    plan.decisions().forEach(d -> copies.computeIfAbsent(d.base(), _ -> new ArrayList<>()).add(d));
    List<ResourceFate> fates = new ArrayList<>();
    copies.forEach((name, decisions) -> fates.add(fate(name, decisions)));
    return fates;
  }

  private WhatIfAnswer answer(WhatIfRequest request, ApiView view, Definitions definitions) {
    List<ResourceFate> fates = fates();
    List<ResourceId> freezing =
        PredictedFreezes.after(survivors, view, definitions).keySet().stream()
            .filter(name -> !with(Fate.DOWN, fates).contains(name))
            .toList();
    return new WhatIfAnswer(
        survivors.noQuorum().isEmpty(), fenced(), fates, summary(request, fates, freezing));
  }

  /** In a two-node cluster, the survivor fences its peer before any plan is made. */
  private List<NodeName> fenced() {
    SortedSet<NodeName> fenced = new TreeSet<>(survivors.ofTwo() ? survivors.dead() : Set.of());
    for (PlannedAction action : plan.actions()) {
      if (action instanceof PlannedAction.Fence fence) {
        fenced.add(fence.node());
      }
    }
    fenced.removeAll(survivors.unfenced().keySet());
    return survivors.noQuorum().isPresent() ? List.of() : List.copyOf(fenced);
  }

  private ResourceFate fate(ResourceId name, List<Decision> decisions) {
    List<NodeName> from = decisions.stream().flatMap(d -> d.from().stream()).sorted().toList();
    List<NodeName> to = decisions.stream().flatMap(d -> place(d).stream()).sorted().toList();
    Fate outcome;
    if (to.size() < from.size()) {
      outcome = to.isEmpty() ? Fate.DOWN : Fate.FEWER;
    } else if (!to.equals(from)) {
      outcome = Fate.MOVES;
    } else {
      boolean restarts =
          decisions.stream().anyMatch(d -> isDone(d) && INTERRUPTING.contains(d.kind()));
      outcome = restarts ? Fate.RESTARTS : Fate.STAYS;
    }
    String why =
        decisions.stream()
            .filter(d -> d.from().isPresent() || d.to().isPresent())
            .map(this::why)
            .filter(text -> !text.isEmpty())
            .distinct()
            .collect(Collectors.joining("; "));
    return new ResourceFate(name, from, to, outcome, why);
  }

  /** The node on which an instance runs after the plan. */
  private Optional<NodeName> place(Decision decision) {
    return (isDone(decision) ? decision.to() : decision.from())
        .filter(node -> !survivors.dead().contains(node) && failure(decision).isEmpty());
  }

  /** Why the planned start will fail. */
  Optional<String> failure(Decision decision) {
    return failing.stream()
        .filter(start ->
            start.resource().equals(decision.base().value())
                && decision.to().equals(Optional.of(start.node()))
                && isDone(decision))
        .map(start -> "it cannot run on " + start.node() + ": " + start.why())
        .findFirst();
  }

  /** Whether the decision would be carried out. Without quorum, only stops and demotions run. */
  private boolean isDone(Decision decision) {
    boolean retreats =
        decision.kind() == Decision.Kind.STOP || decision.kind() == Decision.Kind.DEMOTE;
    return !frozen
        && !decision.blocked()
        && (survivors.noQuorum().isPresent() ? retreats : unfenced(decision).isEmpty());
  }

  /** Why the instance cannot be taken over from its failed node. */
  private Optional<String> unfenced(Decision decision) {
    return decision.from().map(node -> survivors.unfenced().get(node));
  }

  private String why(Decision decision) {
    boolean changes = isDone(decision) && decision.kind() != Decision.Kind.STAY;
    if (!changes && place(decision).equals(decision.from())) {
      return "";
    } else if (survivors.noQuorum().isPresent()) {
      return "no quorum: " + survivors.noQuorum().get();
    } else if (changes && decision.kind() == Decision.Kind.PROMOTE) {
      return decision.to().map(node -> "promoted on " + node).orElse("");
    }
    return unfenced(decision)
        .or(() -> failure(decision))
        .or(() -> decision.reasons().stream().findFirst().map(Reason::text))
        .orElse("");
  }

  private String summary(
      WhatIfRequest request, List<ResourceFate> fates, List<ResourceId> freezing) {
    List<String> parts = new ArrayList<>();
    survivors.noQuorum().ifPresent(why -> parts.add("quorum is lost (" + why + ")"));
    if (survivors.noQuorum().isEmpty()) {
      parts.addAll(survivors.unfenced().values());
    }
    say(fenced(), "is fenced", "are fenced", parts);
    say(with(Fate.DOWN, fates), "is down", "are down", parts);
    say(freezing, "freezes", "freeze", parts);
    say(with(Fate.MOVES, fates), "moves", "move", parts);
    say(with(Fate.RESTARTS, fates), "restarts", "restart", parts);
    say(with(Fate.FEWER, fates), "has fewer instances", "have fewer instances", parts);
    if (freezing.isEmpty() && fates.stream().allMatch(fate -> fate.outcome() == Fate.STAYS)) {
      parts.add("no resource is affected");
    }
    List<NodeName> lost = request.lost().stream().distinct().toList();
    String verb = lost.size() == 1 ? " fails: " : " fail: ";
    return "If " + listed(lost) + verb + String.join("; ", parts) + ".";
  }

  private static List<ResourceId> with(Fate outcome, List<ResourceFate> fates) {
    return fates.stream().filter(f -> f.outcome() == outcome).map(ResourceFate::name).toList();
  }

  private static void say(List<?> names, String ofOne, String ofMany, List<String> parts) {
    if (!names.isEmpty()) {
      parts.add(listed(names) + " " + (names.size() == 1 ? ofOne : ofMany));
    }
  }

  private static String listed(List<?> names) {
    return Phrases.few(names, MAX_NAMED, ", ");
  }
}
