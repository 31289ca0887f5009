package ha.core.api;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.Explanation;
import ha.api.Explanation.Event;
import ha.api.ProgressPage;
import ha.api.ProgressPage.ProgressEvent;
import ha.api.Queries;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.api.view.ApiView;
import ha.core.api.view.CurrentState;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PlanInputs;
import ha.core.controller.state.DaemonAbsence;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.HistoryEvent;
import ha.model.message.Fix;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Assessment;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Place;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Answer.Verdict;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.policy.explanation.Explainer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Explains the state of a resource or node from the current plan and the cluster state. */
record ExplainHandler(ApiView situation, Definitions definitions) {
  private static final int LATELY = 5;

  Explanation answer(Queries.OfResource query, List<ProgressEvent> lately, Decider decider)
      throws Refusal {
    if (situation.leading().isEmpty()) {
      return withoutLeader(query.resource());
    }
    PlanInputs inputs = situation.planInputs(definitions);
    Explainer why =
        new Explainer(
            inputs.definitions(),
            inputs.snapshot(),
            situation.at(),
            plan(inputs, decider),
            orders(),
            definitions.witnesses());
    String name = query.resource().value();
    List<Answer> answers =
        why.about(name, query.on()).stream()
            .map(this::orKept)
            .map(situation.diagnosis()::withoutLivingOff)
            .toList();
    if (answers.isEmpty()) {
      throw nothing(name, why.names());
    }
    List<Decision> decisions =
        why.decisions(name).stream()
            .map(d -> query.on().map(node -> only(d, node)).orElse(d))
            .toList();
    return new Explanation(
        name,
        situation.at(),
        situation.revision(),
        answers,
        decisions,
        lately(name, decisions.stream().map(d -> d.base().value()).toList(), lately));
  }

  private Explanation withoutLeader(ResourceId subject) throws Refusal {
    if (situation.leader().isPresent()) {
      throw situation.noLeader(); // Another node became the leader, and can give a full answer.
    }
    String name = subject.value();
    List<Answer> answers = new LeaderlessExplanation(situation, definitions).about(subject);
    if (answers.isEmpty()) {
      throw nothing(name, definitions.nodes().keySet().stream().map(NodeName::value).toList());
    }
    List<String> names = answers.stream().map(Answer::subject).toList();
    return new Explanation(
        name,
        situation.at(),
        situation.revision(),
        answers,
        List.of(),
        lately(name, names, List.of()));
  }

  /** A completed plan describes the earlier state, so a new one is computed. */
  private Plan plan(PlanInputs inputs, Decider decider) {
    return situation.isSettled() && !situation.plan().actions().isEmpty()
        ? inputs.decide(decider)
        : situation.plan();
  }

  /** The plan reports resources on a node without a daemon as stopped, although they run. */
  private Answer orKept(Answer answer) {
    return situation.record().nodes().entrySet().stream()
        .filter(node -> DaemonAbsence.is(node.getValue()))
        .filter(node ->
            node.getValue().keeps().stream().anyMatch(id -> id.value().equals(answer.subject())))
        .findFirst()
        .filter(node -> answer.places().stream().noneMatch(p -> p.verdict() == Verdict.HERE))
        .map(node -> kept(answer, node.getKey()))
        .orElse(answer);
  }

  private static Answer kept(Answer answer, NodeName node) {
    Cause cause =
        Cause.of(
            "the cluster cannot monitor, start or stop the resource until "
                + node
                + " rejoins or is fenced",
            Remedy.of(Fix.run("systemctl", "start", "had").after("on " + node + ", run")),
            Remedy.of(Fix.hactl("fence", "now", node).after("if the daemon cannot be started")));
    List<Place> places =
        answer.places().stream()
            .map(p ->
                p.name().equals(node.value()) ? new Place(p.name(), Verdict.HERE, List.of()) : p)
            .sorted(Comparator.comparing(Place::verdict))
            .toList();
    return new Answer(
        answer.subject(),
        Assessment.WAITING,
        answer.subject() + " keeps running on " + node + ", where the daemon is not running",
        List.of(cause),
        places);
  }

  /** {@code decision} with the verdict on one node only. */
  private static Decision only(Decision decision, NodeName node) {
    return new Decision(
        decision.resource(),
        decision.base(),
        decision.kind(),
        decision.from(),
        decision.to(),
        decision.activeOn(),
        decision.blocked(),
        decision.reasons(),
        decision.nodes().stream().filter(v -> v.node().equals(node)).toList());
  }

  private Refusal nothing(String name, List<String> decided) throws Refusal {
    Set<String> known = new TreeSet<>(decided);
    definitions.resources().keySet().forEach(r -> known.add(r.value()));
    definitions.primitives().forEach(p -> known.add(p.id().value()));
    if (!known.contains(name)) {
      String unknown = "there is no resource or node '" + name + "'";
      return new Refusal(
          ApiError.of(RequestError.NO_SUCH_NAME, unknown, Fix.hactl("status"))
              .at("", Phrases.perhaps(name, known)));
    }
    Set<NodeName> awaited = situation.leading().orElseThrow(situation::noLeader).waitingFor();
    return awaited.isEmpty()
        ? new Refusal(
            Kind.NOT_FOUND,
            ExplainError.NO_PLAN_YET,
            "the current plan does not include '" + name + "' yet",
            Fix.hactl("status"))
        : new Refusal(
            Kind.NOT_FOUND,
            ExplainError.NO_PLAN_YET,
            "there is no plan yet: the cluster has just started and is waiting for "
                + Phrases.list(awaited),
            Fix.hactl("status", "-w"));
  }

  /** The author and reason of each active override. */
  private Map<String, String> orders() {
    Map<String, String> orders = new TreeMap<>();
    situation
        .record()
        .overrides()
        .forEach(fact ->
            orders.put(
                fact.override().key(),
                fact.author() + (fact.reason().isEmpty() ? "" : ": " + fact.reason())));
    return orders;
  }

  // ---- recent events -------------------------------------------------------------------------

  /** The recent events from the history and the leader's progress feed. */
  private List<Event> lately(String name, List<String> parts, List<ProgressEvent> known) {
    Set<String> names = new TreeSet<>(Set.of(name));
    names.addAll(parts);
    List<Event> events = new ArrayList<>();
    for (HistoryEvent event : CurrentState.of(situation).history()) {
      if (concerns(event, names) && !event.describesInternals()) {
        String by = event.author().equals("cluster") ? "" : "  by " + event.author();
        events.add(new Event(event.at(), event.text() + by));
      }
    }
    for (ProgressEvent event : known) {
      // The history already has the failures.
      boolean ended = event.kind() == ProgressPage.Kind.DONE;
      if (ended && event.resource().map(r -> isOneOf(r, names)).orElse(false)) {
        String detail = event.detail().isEmpty() ? "" : " (" + event.detail() + ")";
        events.add(new Event(event.at(), event.text() + detail));
      }
    }
    events.sort(Comparator.comparing(Event::at));
    return events.subList(Math.max(0, events.size() - LATELY), events.size());
  }

  private static boolean concerns(HistoryEvent event, Set<String> names) {
    return event.resource().map(r -> isOneOf(r, names)).orElse(false)
        || event.node().map(n -> names.contains(n.value())).orElse(false);
  }

  private static boolean isOneOf(ResourceId resource, Set<String> names) {
    return names.contains(resource.value()) || names.contains(resource.base());
  }
}
