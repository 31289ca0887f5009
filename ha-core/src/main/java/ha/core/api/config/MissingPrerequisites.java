package ha.core.api.config;

import ha.api.NodeLacks;
import ha.api.NodeLacks.Lack;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.api.PlanSummary;
import ha.api.PlanSummary.Downtime;
import ha.api.PlanSummary.Step;
import ha.api.PlanSummary.VmLeftOff;
import ha.core.api.view.ApiView;
import ha.core.controller.plan.Decider;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.message.Fix;
import ha.model.snapshot.CannotRun;
import ha.model.snapshot.GuestDigest;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.Snapshot;
import ha.model.vm.StartObstacle;
import ha.model.yaml.syntax.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the prerequisites that nodes reported as missing. A prerequisite that is missing on
 * several nodes is reported once.
 */
public final class MissingPrerequisites {
  private final Definitions definitions;
  private final Set<NodeName> answered = new TreeSet<>();
  private final SortedMap<NodeName, NodeNeeds> needs;
  private final Map<Lack, TreeSet<NodeName>> found = new LinkedHashMap<>();

  public MissingPrerequisites(
      Definitions definitions, SortedMap<NodeName, NodeNeeds> needs, List<NodeLacks> answers) {
    this.definitions = definitions;
    ClusterMounts mounts = ClusterMounts.of(definitions);
    this.needs = needs;
    for (NodeLacks answer : answers) {
      answered.add(answer.node());
      for (Lack lack : answer.lacks()) {
        if (!mounts.provide(lack)) {
          found.computeIfAbsent(lack, l -> new TreeSet<>()).add(answer.node());
        }
      }
    }
  }

  /**
   * One finding for each missing prerequisite, at the position of its resource. It is an error if a
   * running VM would be lost.
   *
   * @param already the needs of the active configuration
   */
  List<Finding> findings(Map<NodeName, NodeNeeds> already, ApiView s) {
    Map<ResourceId, SourcePosition> positions =
        definitions.primitives().stream()
            .collect(Collectors.toMap(Primitive::id, Primitive::position, (a, b) -> a));
    List<Finding> findings = new ArrayList<>();
    found.forEach((lack, nodes) -> {
      boolean losesVm = nodes.stream().anyMatch(node -> restartsVm(lack, node, already, s));
      findings.add(
          new Finding(
              ApplyWarning.PREREQUISITE_MISSING,
              losesVm || lack.is(StartObstacle.Cause.DUPLICATE)
                  ? Finding.Severity.ERROR
                  : Finding.Severity.WARNING,
              positions.getOrDefault(lack.resource(), SourcePosition.NONE),
              sentence(lack, nodes),
              "",
              losesVm
                  ? "fix this first, because the change restarts the VM; to apply it anyway, first"
                      + " run: "
                      + Fix.hactl("stop", lack.resource()).text()
                  : ""));
    });
    return findings;
  }

  private boolean restartsVm(
      Lack lack, NodeName node, Map<NodeName, NodeNeeds> already, ApiView s) {
    Optional<Need> before = need(already, node, lack);
    return before.isPresent()
        && need(needs, node, lack)
            .filter(next ->
                GuestDigest.appliesTo(next.agent())
                    && !GuestDigest.isSameGuest(
                        next.agent(),
                        next.resource(),
                        before.get().parameters(),
                        next.parameters()))
            .isPresent()
        && ResourceChanges.mayRun(
            lack.resource(), s.reports().getOrDefault(node, NodeReport.EMPTY));
  }

  /**
   * The plan that the cluster will make once it knows these answers. It keeps the risks of {@code
   * first}.
   *
   * @param planner makes {@code first} again with another decider
   */
  public PlanSummary replanned(
      PlanSummary first, ApiView s, Decider decider, Function<Decider, PlanSummary> planner) {
    if (answered.stream().allMatch(node -> isRecorded(node, s))) {
      return first;
    }
    PlanSummary second =
        planner.apply((defined, snapshot, at) -> decider.decide(defined, informed(snapshot), at));
    Stream<String> risks =
        Stream.concat(first.risks().stream(), second.leftOff().stream().map(VmLeftOff::text));
    return new PlanSummary(
        second.steps(),
        second.downtime(),
        risks.distinct().toList(),
        second.failures(),
        List.of(),
        second.leftOff());
  }

  private boolean isRecorded(NodeName node, ApiView s) {
    SortedMap<String, String> known = s.record().attributes().getOrDefault(node, new TreeMap<>());
    return informed(node, known).keySet().equals(known.keySet());
  }

  private Snapshot informed(Snapshot snapshot) {
    SortedMap<NodeName, NodeState> nodes = new TreeMap<>(snapshot.nodes());
    nodes.replaceAll((name, n) ->
        new NodeState(
            name,
            n.standing(),
            informed(name, n.attributes()),
            n.history(),
            n.failures(),
            n.fenceWanted()));
    return snapshot.withNodes(nodes);
  }

  /** A node's attributes, with its answer in place of its earlier reports. */
  private SortedMap<String, String> informed(NodeName node, SortedMap<String, String> known) {
    SortedMap<String, String> attributes = new TreeMap<>(known);
    if (answered.contains(node)) {
      needs
          .getOrDefault(node, new NodeNeeds(List.of()))
          .needs()
          .forEach(need -> attributes.remove(CannotRun.attribute(need.resource())));
    }
    found.forEach((lack, nodes) -> {
      if (lack.prevents() && nodes.contains(node)) {
        attributes.put(CannotRun.attribute(lack.resource()), lack.text());
      }
    });
    return attributes;
  }

  /**
   * Corrects the plan for the resources that cannot run.
   *
   * @param already the needs of the active configuration, which are not a new risk
   */
  public PlanSummary in(PlanSummary plan, Map<NodeName, NodeNeeds> already) {
    Map<String, Set<NodeName>> prevented = new TreeMap<>();
    found.forEach((lack, nodes) -> {
      if (lack.prevents()) {
        prevented.computeIfAbsent(lack.resource().value(), r -> new TreeSet<>()).addAll(nodes);
      }
    });
    List<Step> steps = new ArrayList<>();
    Set<ResourceId> failing = new TreeSet<>();
    Set<String> failures = new LinkedHashSet<>(plan.failures());
    for (Step step : plan.steps()) {
      Set<NodeName> unable = prevented.getOrDefault(resource(step).base(), Set.of());
      Optional<NodeName> vain = step.to().filter(unable::contains);
      if (vain.isPresent()) {
        failing.add(resource(step));
        failures.add(resource(step).base() + " cannot run on " + Phrases.all(unable));
      }
      String reason = vain.map(node -> "will fail: it cannot run on " + node).orElse(step.reason());
      steps.add(
          new Step(step.action(), step.subject(), step.from(), step.to(), reason, step.effect()));
    }
    List<Downtime> downtime =
        plan.downtime().stream()
            .map(
                d -> failing.contains(d.resource()) ? new Downtime(d.resource(), Duration.ZERO) : d)
            .sorted(Comparator.comparing(Downtime::estimate).reversed())
            .toList();
    return new PlanSummary(
            steps, downtime, plan.risks(), List.copyOf(failures), List.of(), plan.leftOff())
        .with(risks(already));
  }

  private static ResourceId resource(Step step) {
    return new ResourceId(step.subject());
  }

  private List<String> risks(Map<NodeName, NodeNeeds> already) {
    return found.entrySet().stream()
        .filter(e -> e.getKey().prevents())
        .filter(e ->
            e.getValue().stream()
                .anyMatch(
                    node -> !need(needs, node, e.getKey()).equals(need(already, node, e.getKey()))))
        .map(e -> sentence(e.getKey(), e.getValue()))
        .toList();
  }

  private static Optional<Need> need(Map<NodeName, NodeNeeds> all, NodeName node, Lack lack) {
    return Optional.ofNullable(all.get(node)).stream()
        .flatMap(there -> there.needs().stream())
        .filter(need -> need.resource().equals(lack.resource()))
        .findFirst();
  }

  private static String sentence(Lack lack, Set<NodeName> nodes) {
    return "'"
        + lack.resource()
        + (lack.prevents() ? "' cannot run on " : "' on ")
        + Phrases.all(nodes)
        + ": "
        + lack.text();
  }
}
