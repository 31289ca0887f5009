package ha.daemon.api.status;
import ha.daemon.api.view.LinkDiagnosis;
import ha.daemon.api.view.ApiView;
import ha.daemon.controller.state.LeaderView;

import ha.api.ClusterStatus;
import ha.api.ClusterStatus.LastChange;
import ha.api.DetectionStatus;
import ha.api.NodeStatus;
import ha.api.NodeStatus.Pending;
import ha.api.StatusProblem;
import ha.daemon.api.view.ApiView.Program;
import ha.daemon.controller.state.DaemonAbsence;
import ha.daemon.controller.state.DeferredAction;
import ha.daemon.controller.plan.EffectiveConfig;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.detection.Detection;
import ha.model.detection.Experience;
import ha.model.detection.TimesInForce;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.ledger.NodeFact;
import ha.model.ledger.Revision;
import ha.model.plan.PlannedAction;
import ha.model.plan.Problem.Severity;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/** Makes the status that {@code hactl status} shows. */
public record StatusBuilder(ApiView situation) {

  public ClusterStatus build() {
    Optional<Definitions> definitions = situation.definitions();
    Optional<Revision> revision = situation.record().revision();
    return new ClusterStatus(
        situation.at(),
        definitions.map(d -> d.cluster().name()).orElse(""),
        situation.self(),
        situation.leader(),
        situation.term(),
        situation.quorum(),
        situation.revision(),
        revision.map(r -> new LastChange(r.at(), r.author(), r.reason())),
        definitions.map(situation::inMaintenance).orElse(false),
        situation.isSettled(),
        nodes(definitions),
        definitions.map(d -> List.copyOf(d.witnesses())).orElse(List.of()),
        definitions.map(d -> new ResourceTree(situation, asOrdered(d)).build()).orElse(List.of()),
        situation.record().overrides(),
        problems(),
        definitions.map(this::detection));
  }

  private DetectionStatus detection(Definitions definitions) {
    Optional<Experience> known = situation.record().experience();
    Detection detection = new Detection(definitions.cluster(), known);
    return new DetectionStatus(
        detection.inForce(),
        TimesInForce.of(definitions, known).lease(),
        definitions.cluster().range().least(),
        definitions.cluster().range().most(),
        detection.reason(),
        detection.cause(),
        detection.proposal(),
        detection.experience().silences());
  }

  /** With what operators ordered laid over them, where that is known. */
  private Definitions asOrdered(Definitions definitions) {
    return situation
        .leading()
        .map(l -> EffectiveConfig.apply(definitions, situation.record(), situation.at()))
        .orElse(definitions);
  }

  // ---- nodes ---------------------------------------------------------------------------------

  private List<NodeStatus> nodes(Optional<Definitions> definitions) {
    TreeSet<NodeName> names = new TreeSet<>(situation.record().nodes().keySet());
    definitions.ifPresent(d -> names.retainAll(d.nodes().keySet()));
    definitions.ifPresent(d -> names.addAll(d.nodes().keySet()));
    names.add(situation.self());
    return names.stream().map(name -> node(name, definitions)).toList();
  }

  private NodeStatus node(NodeName name, Optional<Definitions> definitions) {
    NodeFact fact = situation.record().node(name);
    Standing standing = situation.standing(name);
    boolean known = !fact.since().equals(Instant.EPOCH);
    return new NodeStatus(
        name,
        standing,
        known ? Optional.of(fact.since()) : Optional.empty(),
        fact.incarnation(),
        fact.detail(),
        situation.record().override("standby/" + name).isPresent()
            || definitions.map(d -> isSaid(d, name, "standby", "on")).orElse(false),
        (situation.record().override("maintenance/" + name).isPresent()
                && !DaemonAbsence.isOverdue(situation.record(), name, situation.at()))
            || definitions.map(d -> isSaid(d, name, "maintenance", "true")).orElse(false),
        situation.links().getOrDefault(name, List.of()),
        definitions.map(d -> new FenceView(situation, d).devices(name)).orElse(List.of()),
        pending(name, standing),
        DaemonAbsence.is(fact) ? List.copyOf(fact.keeps()) : List.of(),
        Optional.ofNullable(situation.programs().get(name)).map(Program::version),
        installed(name, standing));
  }

  private Optional<String> installed(NodeName name, Standing standing) {
    SortedMap<String, String> said = situation.record().attributes().get(name);
    return standing == Standing.MEMBER && said != null
        ? Optional.ofNullable(said.get(ApiView.INSTALLED))
        : Optional.empty();
  }

  /** Whether the definitions give the node that attribute, rules aside. */
  private static boolean isSaid(
      Definitions definitions, NodeName name, String attribute, String value) {
    NodeDefinition node = definitions.nodes().get(name);
    return node != null
        && AttributeSet.withoutRule(node.attributes(), attribute).equals(Optional.of(value));
  }

  private Optional<Pending> pending(NodeName name, Standing standing) {
    if (standing == Standing.LEAVING) {
      return Optional.of(new Pending("leaving", situation.at()));
    }
    return openFence(name)
        .map(f ->
            new Pending("being fenced" + (f.by().isEmpty() ? "" : " by " + f.by()), f.orderedAt()));
  }

  private Optional<FenceFact> openFence(NodeName name) {
    NodeFact fact = situation.record().node(name);
    return situation.record().fences().reversed().stream()
        .filter(f -> f.node().equals(name) && f.incarnation().equals(fact.incarnation()))
        .findFirst()
        .filter(f -> f.state() != FenceFact.State.CONFIRMED)
        .filter(_ -> !FenceView.isCanceled(situation, name))
        .filter(f ->
            fact.standing() == Standing.LOST
                || fact.standing() == Standing.MEMBER
                || DaemonAbsence.is(fact));
  }

  // ---- problems ------------------------------------------------------------------------------

  public List<StatusProblem> problems() {
    List<StatusProblem> all = new ArrayList<>();
    situation.quorum().waiting().ifPresent(w -> all.add(waiting(w)));
    if (!situation.quorum().held() && situation.quorum().waiting().isEmpty()) {
      all.add(
          problem(
              Severity.ERROR,
              "no quorum: " + situation.quorum().reason(),
              "goes on by itself when enough nodes are back",
              ""));
    }
    situation.leading().ifPresent(l -> all.addAll(awaited(l)));
    situation.leading().ifPresent(l -> l.heldBack().forEach(held -> all.add(heldBack(held))));
    all.addAll(new PlanProblems(situation.plan(), situation.record(), situation.at()).all());
    all.addAll(failedFences());
    situation.definitions().ifPresent(d -> all.addAll(new FenceView(situation, d).problems()));
    situation
        .definitions()
        .ifPresent(d -> all.addAll(new RedundancyWarnings(situation, d).problems()));
    all.addAll(AlertFailures.problems(situation));
    all.addAll(HostWarnings.problems(situation));
    String waitsFor = situation.quorum().waiting().map(ClusterStatus.Waiting::text).orElse("");
    situation.diagnosis().problems().stream()
        .filter(problem -> !waitsFor.contains(problem.text()))
        .forEach(all::add);
    situation
        .programs()
        .forEach((node, p) -> p.quarrel().map(q -> tooOld(node, q)).ifPresent(all::add));
    all.replaceAll(this::ofLiving);
    all.replaceAll(this::ofAwaited);
    all.replaceAll(this::ofBadPassword);
    all.sort(Comparator.comparing(StatusProblem::severity).reversed());
    return all;
  }

  private static StatusProblem waiting(ClusterStatus.Waiting w) {
    return new StatusProblem(
        Severity.ERROR,
        Optional.empty(),
        w.nodes().stream().findFirst(),
        w.text(),
        Optional.of(w.since()),
        "goes on by itself when they appear",
        Optional.empty(),
        w.wayOut());
  }

  private static StatusProblem heldBack(DeferredAction held) {
    PlannedAction.Operation action = held.action();
    return new StatusProblem(
        Severity.WARNING,
        Optional.of(action.base()),
        Optional.of(action.node()),
        held.toString(),
        Optional.empty(),
        "goes on by itself once that has changed",
        Optional.empty(),
        held.remedy());
  }

  private List<StatusProblem> awaited(LeaderView leading) {
    if (leading.waitingFor().isEmpty()) {
      return List.of();
    }
    String names = Phrases.list(new TreeSet<>(leading.waitingFor()));
    return List.of(
        problem(
            Severity.WARNING,
            "waiting for " + names + " to appear before anything is started",
            "a node that does not appear in time is fenced, then resources start",
            ""));
  }

  private List<StatusProblem> failedFences() {
    List<StatusProblem> found = new ArrayList<>();
    for (NodeName name : situation.record().nodes().keySet()) {
      openFence(name)
          .filter(f -> f.state() == FenceFact.State.FAILED)
          .ifPresent(f ->
              found.add(
                  new StatusProblem(
                      Severity.ERROR,
                      Optional.empty(),
                      Optional.of(name),
                      name + " could not be fenced: " + f.detail(),
                      Optional.of(f.orderedAt()),
                      "is tried again (attempt " + (f.attempts() + 1) + ")",
                      Optional.empty(),
                      "look at the machine; if it is off: hactl fence confirm "
                          + name
                          + " --reason \"...\"")));
    }
    return found;
  }

  /** What lives is not to be declared off, whoever advised that without knowing it. */
  private StatusProblem ofLiving(StatusProblem problem) {
    LinkDiagnosis diagnosis = situation.diagnosis();
    Optional<NodeName> living = problem.node().filter(node -> diagnosis.oneWay(node).isPresent());
    return living.isEmpty() || !problem.remedy().contains("hactl fence confirm")
        ? problem
        : advised(problem, diagnosis.wayOut(living.get()));
  }

  /** Where nobody leads there is one way to go on without a node, whatever else is known of it. */
  private StatusProblem ofAwaited(StatusProblem problem) {
    return situation
        .quorum()
        .waiting()
        .filter(w -> problem.remedy().contains("hactl fence confirm"))
        .filter(w -> problem.node().filter(w.nodes()::contains).isPresent())
        .map(w -> advised(problem, w.wayOut()))
        .orElse(problem);
  }

  /** The node may well be running, so the new password comes before a manual confirmation. */
  private StatusProblem ofBadPassword(StatusProblem problem) {
    return problem
        .node()
        .filter(_ -> problem.remedy().contains("hactl fence confirm"))
        .flatMap(node ->
            situation.definitions().flatMap(d -> new FenceView(situation, d).passwordCommand(node)))
        .map(command -> "enter the fence device's current password: " + command)
        .map(first -> advised(problem, first + "; or " + problem.remedy()))
        .orElse(problem);
  }

  private static StatusProblem advised(StatusProblem problem, String remedy) {
    return new StatusProblem(
        problem.severity(),
        problem.resource(),
        problem.node(),
        problem.text(),
        problem.since(),
        problem.next(),
        problem.nextAt(),
        remedy);
  }

  private static StatusProblem tooOld(NodeName node, String quarrel) {
    return new StatusProblem(
        Severity.ERROR,
        Optional.empty(),
        Optional.of(node),
        quarrel,
        Optional.empty(),
        "it takes part once it is replaced",
        Optional.empty(),
        "install the newer version on all nodes: docs/OPERATING.md, A new version");
  }

  private static StatusProblem problem(Severity severity, String text, String next, String remedy) {
    return new StatusProblem(
        severity,
        Optional.empty(),
        Optional.empty(),
        text,
        Optional.empty(),
        next,
        Optional.empty(),
        remedy);
  }
}
