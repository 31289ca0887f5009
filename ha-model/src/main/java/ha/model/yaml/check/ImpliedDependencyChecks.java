package ha.model.yaml.check;

import static ha.model.yaml.read.ConstraintReader.START;

import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Constraint.Reference;
import ha.model.definition.ImpliedDependency;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that each resource starts after the resources it depends on, and on the same node. */
final class ImpliedDependencyChecks {
  private static final String PROMOTE = "promote";
  private static final String REVERSED = " instead of the reversed constraint";

  private final ConstraintGraph graph;
  private final Findings findings;

  /**
   * The resource pairs whose dependency is already configured or suggested. A group counts as one
   * resource.
   */
  private final Set<List<ResourceId>> told = new HashSet<>();

  /** The providers already assigned among ambiguous ones, such as DRBD volumes by number. */
  private final Set<ResourceId> taken = new HashSet<>();

  /** A missing dependency and the constraint that would add it. */
  private record Gap(String what, String line) {}

  ImpliedDependencyChecks(ConstraintGraph graph, Findings findings) {
    this.graph = graph;
    this.findings = findings;
  }

  void run(List<ImpliedDependency> foundations) {
    foundations.stream()
        .filter(dependency -> dependency.providers().size() > 1)
        .forEach(dependency -> tied(dependency).ifPresent(taken::add));
    foundations.stream()
        .takeWhile(dependency -> told.size() < Findings.MAX_SHOWN)
        .forEach(this::check);
  }

  private void check(ImpliedDependency dependency) {
    ResourceId resource = dependency.of().id();
    ActionBoundary start = ActionBoundary.begin(resource, START);
    ResourceId provider = provider(dependency);
    if (graph.whole(resource).equals(graph.whole(provider))) {
      if (!isOver(ActionBoundary.end(provider, START), start)) {
        tell(
            dependency,
            provider,
            "starts before that resource because of the order in their group",
            "'" + provider + "' to start first",
            "move '" + provider + "' above '" + resource + "'");
      }
      return;
    }
    boolean promoted = dependency.promoted();
    ResourceId base = promoted ? graph.whole(provider) : provider;
    List<Gap> gaps =
        Stream.of(time(resource, base, promoted), place(resource, base, promoted))
            .flatMap(Optional::stream)
            .toList();
    if (!gaps.isEmpty() && told.add(List.of(graph.whole(resource), base))) {
      tell(
          dependency,
          provider,
          gaps.stream().map(Gap::what).collect(Collectors.joining(" and ")),
          "ordering and colocation with "
              + (promoted ? "the promoted instance of '" : "'")
              + base
              + "'",
          "add under constraints: "
              + gaps.stream().map(Gap::line).collect(Collectors.joining(" and ")));
    }
  }

  /** Among several candidates, prefers one that a constraint links to, then an unused one. */
  private ResourceId provider(ImpliedDependency dependency) {
    SequencedSet<ResourceId> providers = dependency.providers();
    return providers.size() == 1
        ? providers.getFirst()
        : tied(dependency)
            .or(() -> providers.stream().filter(taken::add).findFirst())
            .orElseGet(providers::getFirst);
  }

  private Optional<ResourceId> tied(ImpliedDependency dependency) {
    ResourceId resource = dependency.of().id();
    Set<ResourceId> providers = dependency.providers();
    return graph
        .beside(resource, other -> providers.contains(other.resource()))
        .map(Reference::resource)
        .or(() ->
            graph
                .before(
                    ActionBoundary.begin(resource, START),
                    moment -> providers.contains(moment.resource()))
                .map(ActionBoundary::resource));
  }

  private boolean isOver(ActionBoundary moment, ActionBoundary later) {
    return graph.before(later, moment::equals).isPresent();
  }

  private boolean isBeside(ResourceId resource, Reference other) {
    return graph.beside(resource, other::equals).isPresent();
  }

  private Optional<Gap> time(ResourceId resource, ResourceId provider, boolean promoted) {
    String action = promoted ? PROMOTE : START;
    ActionBoundary start = ActionBoundary.begin(resource, START);
    if (isOver(ActionBoundary.end(provider, action), start)) {
      return Optional.empty();
    }
    ActionBoundary ready = ActionBoundary.begin(provider, action);
    // If a member of the group precedes the provider, the whole group cannot follow it.
    Optional<ResourceId> free =
        Stream.of(graph.whole(resource), resource)
            .filter(name -> !isOver(ActionBoundary.begin(name, START), ready))
            .findFirst();
    String line =
        "- order: ["
            + provider
            + (promoted ? "." + PROMOTE : "")
            + ", "
            + free.orElse(resource)
            + "]";
    return Optional.of(
        free.isPresent()
            ? new Gap("may start before that resource" + (promoted ? " is promoted" : ""), line)
            : new Gap("starts before it", line + REVERSED));
  }

  private Optional<Gap> place(ResourceId resource, ResourceId provider, boolean promoted) {
    Reference anyCopy = ConstraintGraph.anywhere(graph.whole(provider));
    Reference wanted = promoted ? ConstraintGraph.in(anyCopy.resource(), Role.PROMOTED) : anyCopy;
    if (isBeside(resource, wanted)) {
      return Optional.empty();
    }
    String line =
        "- together: ["
            + graph.whole(resource)
            + ", "
            + provider
            + (promoted ? ".promoted" : "")
            + "]";
    if (isBeside(provider, ConstraintGraph.anywhere(graph.whole(resource)))) {
      return Optional.of(new Gap("their colocation constraint is reversed", line + REVERSED));
    }
    return Optional.of(
        new Gap(
            isBeside(resource, anyCopy)
                ? "may run with an unpromoted instance"
                : "may run on a different node than that resource",
            line));
  }

  private void tell(
      ImpliedDependency dependency, ResourceId provider, String what, String expected, String fix) {
    findings.warning(
        FindingCode.CONFIG_MISSING_DEPENDENCY,
        dependency.of().position(),
        "'"
            + dependency.of().id()
            + "' depends on '"
            + provider
            + (dependency.providers().size() > 1 ? "' or a similar resource (" : "' (")
            + dependency.through()
            + "), but "
            + what,
        expected,
        fix);
  }
}
