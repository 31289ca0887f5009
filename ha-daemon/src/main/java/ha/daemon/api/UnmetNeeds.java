package ha.daemon.api;

import ha.api.NodeLacks;
import ha.api.NodeLacks.Lack;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.api.PlanSummary;
import ha.api.PlanSummary.Downtime;
import ha.api.PlanSummary.Step;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.yaml.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What nodes lack of what they were asked for, in words. The same on several nodes is said once.
 */
final class UnmetNeeds {
  private final Definitions definitions;
  private final List<MountedFileSystem> mounts;
  private final SortedMap<NodeName, NodeNeeds> needs;
  private final Map<Lack, TreeSet<NodeName>> found = new LinkedHashMap<>();

  UnmetNeeds(
      Definitions definitions, SortedMap<NodeName, NodeNeeds> needs, List<NodeLacks> answers) {
    this.definitions = definitions;
    this.mounts =
        definitions.primitives().stream().flatMap(p -> MountedFileSystem.of(p).stream()).toList();
    this.needs = needs;
    for (NodeLacks answer : answers) {
      for (Lack lack : answer.lacks()) {
        if (!comesWithOthers(lack)) {
          found.computeIfAbsent(lack, l -> new TreeSet<>()).add(answer.node());
        }
      }
    }
  }

  /** What lies on a file system or device that the cluster itself brings there is not missed. */
  private boolean comesWithOthers(Lack lack) {
    return mounts.stream()
        .map(mounted ->
            mounted.resource().id().equals(lack.resource())
                ? mounted.device()
                : mounted.directory())
        .anyMatch(path -> !path.isEmpty() && names(lack.text(), path));
  }

  private static boolean names(String text, String path) {
    return text.contains(path)
        && Pattern.compile(Pattern.quote(path) + "(?![\\w.-])").matcher(text).find();
  }

  /** Warnings, each at its resource. */
  List<Finding> findings() {
    Map<ResourceId, SourcePosition> positions =
        definitions.primitives().stream()
            .collect(Collectors.toMap(Primitive::id, Primitive::position, (a, b) -> a));
    return found.entrySet().stream()
        .map(e ->
            new Finding(
                Finding.Severity.WARNING,
                positions.getOrDefault(e.getKey().resource(), SourcePosition.NONE),
                sentence(e.getKey(), e.getValue()),
                "",
                ""))
        .toList();
  }

  /**
   * The plan, which promises nothing of what cannot run.
   *
   * @param already what was to run somewhere as it is, and so is no new risk
   */
  PlanSummary in(PlanSummary plan, Map<NodeName, NodeNeeds> already) {
    Map<String, Set<NodeName>> prevented = new TreeMap<>();
    found.forEach((lack, nodes) -> {
      if (lack.prevents()) {
        prevented.computeIfAbsent(lack.resource().value(), r -> new TreeSet<>()).addAll(nodes);
      }
    });
    List<Step> steps = new ArrayList<>();
    Set<ResourceId> failing = new TreeSet<>();
    for (Step step : plan.steps()) {
      Optional<NodeName> vain =
          step.to().filter(prevented.getOrDefault(resource(step).base(), Set.of())::contains);
      vain.ifPresent(node -> failing.add(resource(step)));
      String reason = vain.map(node -> "will fail: it cannot run on " + node).orElse(step.reason());
      steps.add(new Step(step.action(), step.subject(), step.from(), step.to(), reason));
    }
    List<Downtime> downtime =
        plan.downtime().stream()
            .map(
                d -> failing.contains(d.resource()) ? new Downtime(d.resource(), Duration.ZERO) : d)
            .sorted(Comparator.comparing(Downtime::estimate).reversed())
            .toList();
    return new PlanSummary(steps, downtime, plan.risks()).with(risks(already));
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
