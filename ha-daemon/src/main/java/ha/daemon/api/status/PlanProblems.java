package ha.daemon.api.status;

import ha.api.StatusProblem;
import ha.daemon.controller.leader.LossCause;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FailureFact;
import ha.model.plan.Plan;
import ha.model.plan.Problem;
import ha.model.plan.Problem.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the plan finds wrong. Of a resource that failed it has one problem a node, and another one
 * if no node is left; here these are one, with what the agent said.
 */
public record PlanProblems(Plan plan, ClusterRecord record, Instant at) {
  private static final String NODE = "@"; // In no node's name.

  /** So often within so long a resource does not fail by chance. */
  private static final Score OFTEN = Score.of(3);

  private static final Duration LATELY = Duration.ofMinutes(1);

  public List<StatusProblem> all() {
    Map<String, List<Problem>> failures =
        plan.problems().stream()
            .filter(PlanProblems::isFailure)
            .collect(Collectors.groupingBy(PlanProblems::name));
    Set<String> told = new HashSet<>();
    List<StatusProblem> found = new ArrayList<>();
    for (Problem p : plan.problems()) {
      List<Problem> failed = failures.getOrDefault(name(p), List.of());
      if (failed.isEmpty() || !(isFailure(p) || isNowhere(p))) {
        found.add(asItIs(p));
      } else if (told.add(name(p)) && !isTold(failed)) {
        found.add(together(name(p), failed));
      }
    }
    record.failures().stream()
        .filter(f -> f.count().compareTo(OFTEN) >= 0 && !f.count().isInfinite())
        .filter(f -> Duration.between(f.last(), at).abs().compareTo(LATELY) < 0)
        .filter(f -> plan.problems().stream().noneMatch(p -> name(p).equals(f.resource().base())))
        .forEach(f -> found.add(again(f)));
    return found;
  }

  /** It is started again each time, which the plan finds in order. */
  private static StatusProblem again(FailureFact f) {
    String name = f.resource().base();
    return new StatusProblem(
        Severity.WARNING,
        Optional.of(f.resource()),
        Optional.of(f.node()),
        name + " fails again and again on " + f.node() + ", " + f.count() + " times: " + said(f),
        Optional.of(f.last()),
        "it is restarted there; set a lower migration-threshold to have it moved",
        Optional.empty(),
        "mend the cause, then: hactl cleanup " + name);
  }

  private static String name(Problem p) {
    return p.resource().map(ResourceId::base).orElse("");
  }

  private static boolean isFailure(Problem p) {
    return p.node().isPresent() && p.text().startsWith(name(p) + " failed ");
  }

  /** Whether another problem of the resource holds the cause already. */
  private boolean isTold(List<Problem> failed) {
    return failed.stream()
        .allMatch(f -> {
          String cause = cause(name(f), f.node().orElseThrow());
          return plan.problems().stream()
              .filter(p -> name(p).equals(name(f)) && !isFailure(p) && !isNowhere(p))
              .anyMatch(p -> !cause.isEmpty() && p.text().contains(cause.substring(2)));
        });
  }

  private static boolean isNowhere(Problem p) {
    return p.resource().filter(r -> p.text().startsWith(nowhere(r))).isPresent();
  }

  private static String nowhere(ResourceId resource) {
    return "no node may run " + resource + ": ";
  }

  private StatusProblem asItIs(Problem p) {
    return new StatusProblem(
        p.severity(),
        p.resource(),
        p.node(),
        p.node().map(n -> LossCause.explained(p.text(), n, record, at)).orElse(p.text()),
        Optional.empty(),
        p.next(),
        p.nextAt(),
        p.remedy());
  }

  private StatusProblem together(String name, List<Problem> failed) {
    Optional<Problem> nowhere =
        plan.problems().stream().filter(p -> name(p).equals(name) && isNowhere(p)).findFirst();
    String how = how(failed);
    String text =
        nowhere
            .map(p -> name + " does not run: it" + how.substring(name.length()) + others(p, failed))
            .orElse(how);
    Problem first =
        failed.stream()
            .min(Comparator.comparing((Problem p) -> p.nextAt().orElse(Instant.MAX)))
            .orElseThrow();
    Optional<NodeName> node = failed.size() == 1 ? first.node() : Optional.empty();
    return new StatusProblem(
        nowhere.isPresent() ? Severity.ERROR : Severity.WARNING,
        first.resource(),
        node,
        text,
        Optional.empty(),
        first.next(),
        first.nextAt(),
        "mend the cause, then: hactl cleanup " + name + node.map(n -> " --node " + n).orElse(""));
  }

  /** {@code web failed on alice, bob: port 80 is taken}. */
  private String how(List<Problem> failed) {
    Map<String, Set<String>> nodes = new LinkedHashMap<>();
    for (Problem p : failed) {
      NodeName node = p.node().orElseThrow();
      String sentence = p.text().replace(" on " + node, " on " + NODE) + cause(name(p), node);
      nodes.computeIfAbsent(sentence, s -> new LinkedHashSet<>()).add(node.value());
    }
    return nodes.entrySet().stream()
        .map(e -> e.getKey().replaceFirst(NODE, String.join(", ", e.getValue())))
        .collect(Collectors.joining("; "));
  }

  private String cause(String name, NodeName node) {
    return record.failures().stream()
        .filter(f -> f.node().equals(node) && f.resource().base().equals(name))
        .max(Comparator.comparing(FailureFact::last))
        .map(f -> ": " + said(f))
        .orElse("");
  }

  private static String said(FailureFact f) {
    return f.exitReason().isEmpty() ? "exit code " + f.exitCode() : f.exitReason();
  }

  /** What keeps it from the nodes on which it did not fail. */
  private static String others(Problem nowhere, List<Problem> failed) {
    String reasons = nowhere.text().substring(nowhere(nowhere.resource().orElseThrow()).length());
    for (Problem p : failed) {
      String told = p.node().orElseThrow() + ": " + p.text();
      reasons = reasons.replace(told + "; ", "").replace("; " + told, "").replace(told, "");
    }
    return reasons.isEmpty() ? "" : "; " + reasons;
  }
}
