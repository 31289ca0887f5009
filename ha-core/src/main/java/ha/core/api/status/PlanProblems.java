package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.status.FailureProblems.Ban;
import ha.core.api.status.FailureProblems.Bans;
import ha.core.api.status.FailureProblems.ResourceDownAfterFailures;
import ha.core.api.status.FailureProblems.ResourceFailed;
import ha.core.api.status.FailureProblems.ResourceKeepsFailing;
import ha.core.controller.leader.LossCause;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FailureFact;
import ha.model.message.ProblemKind;
import ha.model.plan.FencingProblems.FenceRequired;
import ha.model.plan.PlacementProblems.Exclusion;
import ha.model.plan.PlacementProblems.NoEligibleNode;
import ha.model.plan.Plan;
import ha.model.plan.Problem;
import ha.model.plan.Problem.Severity;
import ha.model.plan.ResourceProblems.AfterFailure;
import ha.model.plan.ResourceProblems.ResourceBanned;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The problems of a plan as the status shows them. The plan has one problem for each node on which
 * a resource failed, and another if no node is left. The status combines these into one problem and
 * adds the reason that the agent reported.
 */
public record PlanProblems(Plan plan, ClusterRecord record, Instant at) {
  /** A resource "keeps failing" if it has this many failures and the last one is recent. */
  private static final Score MANY_FAILURES = Score.of(3);

  private static final Duration RECENT = Duration.ofMinutes(1);

  public List<StatusProblem> all() {
    Map<String, List<Problem>> byResource =
        plan.problems().stream().collect(Collectors.groupingBy(PlanProblems::name));
    Set<String> combined = new HashSet<>();
    List<StatusProblem> found = new ArrayList<>();
    for (Problem p : plan.problems()) {
      List<Problem> related = byResource.getOrDefault(name(p), List.of());
      boolean combines = p.kind() instanceof ResourceBanned || p.kind() instanceof NoEligibleNode;
      if (!combines || kinds(related, ResourceBanned.class).findAny().isEmpty()) {
        found.add(single(p));
      } else if (combined.add(name(p)) && !isAlreadyReported(related)) {
        found.add(combine(related));
      }
    }
    record.failures().stream()
        .filter(f -> f.count().compareTo(MANY_FAILURES) >= 0 && !f.count().isInfinite())
        .filter(f -> Duration.between(f.last(), at).abs().compareTo(RECENT) < 0)
        .filter(f -> !f.operation().equals("migrate_to"))
        .filter(f -> !byResource.containsKey(f.resource().base()))
        .forEach(f -> found.add(keepsFailing(f)));
    return found;
  }

  private static StatusProblem keepsFailing(FailureFact f) {
    ResourceId base = new ResourceId(f.resource().base());
    ProblemKind kind = new ResourceKeepsFailing(base, f.node(), f.count(), reason(f));
    return StatusProblem.of(
            Severity.WARNING, Optional.of(f.resource()), Optional.of(f.node()), kind)
        .withTimes(Optional.of(f.last()), Optional.empty());
  }

  private static String name(Problem p) {
    return p.resource().map(ResourceId::base).orElse("");
  }

  private static <K extends ProblemKind> Stream<K> kinds(List<Problem> problems, Class<K> type) {
    return problems.stream().map(Problem::kind).filter(type::isInstance).map(type::cast);
  }

  /** True if other problems of the resource already quote the failure behind each ban. */
  private boolean isAlreadyReported(List<Problem> related) {
    return kinds(related, ResourceBanned.class)
        .map(this::lastFailure)
        .allMatch(last -> last.filter(f -> isQuoted(f, related)).isPresent());
  }

  private static boolean isQuoted(FailureFact failure, List<Problem> related) {
    return kinds(related, AfterFailure.class)
        .anyMatch(
            p -> p.node().equals(failure.node()) && p.operation().equals(failure.operation()));
  }

  private StatusProblem single(Problem p) {
    ProblemKind kind =
        p.kind() instanceof FenceRequired fence && fence.lost()
            ? LossCause.why(fence.node(), record, at).map(fence::withCause).orElse(fence)
            : p.kind();
    return StatusProblem.of(p.severity(), p.resource(), p.node(), kind)
        .withTimes(Optional.empty(), p.nextAt());
  }

  private StatusProblem combine(List<Problem> related) {
    List<Problem> failed =
        related.stream()
            .filter(p -> p.kind() instanceof ResourceBanned)
            .sorted(Comparator.comparing((Problem p) -> p.nextAt().orElse(Instant.MAX)))
            .toList();
    List<Ban> bans =
        kinds(failed, ResourceBanned.class)
            .distinct()
            .map(ban -> new Ban(ban, lastFailure(ban).map(PlanProblems::reason).orElse("")))
            .toList();
    Problem first = failed.getFirst();
    ResourceId resource = new ResourceId(name(first));
    Optional<NoEligibleNode> down = kinds(related, NoEligibleNode.class).findFirst();
    Bans kind =
        down.isPresent()
            ? new ResourceDownAfterFailures(resource, bans, otherNodes(down.get(), bans))
            : new ResourceFailed(resource, bans);
    Severity severity = down.isPresent() ? Severity.ERROR : Severity.WARNING;
    return StatusProblem.of(severity, first.resource(), kind.node(), kind)
        .withTimes(Optional.empty(), first.nextAt());
  }

  private static List<Exclusion> otherNodes(NoEligibleNode down, List<Ban> bans) {
    Set<NodeName> failed = bans.stream().map(b -> b.banned().node()).collect(Collectors.toSet());
    return down.exclusions().stream()
        .filter(e -> !failed.contains(e.node()) || !e.reason().rule().equals("failures"))
        .toList();
  }

  private Optional<FailureFact> lastFailure(ResourceBanned ban) {
    return record.failures().stream()
        .filter(
            f -> f.node().equals(ban.node()) && f.resource().base().equals(ban.resource().base()))
        .max(Comparator.comparing(FailureFact::last));
  }

  private static String reason(FailureFact f) {
    return f.exitReason().isEmpty() ? "exit code " + f.exitCode() : f.exitReason();
  }
}
