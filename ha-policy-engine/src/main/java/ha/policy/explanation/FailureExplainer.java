package ha.policy.explanation;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.OptionNames;
import ha.model.history.OperationOutcome;
import ha.model.message.Fix;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Reason;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Explains bans caused by failures, and their remedies. */
record FailureExplainer(PlanFacts known) {

  /** Explains a ban after the migration threshold was reached or a fatal failure occurred. */
  Cause tooMany(Reason reason, ResourceId resource, NodeName node) {
    List<FailureCount> counts = counts(resource, node);
    int sum = counts.stream().mapToInt(c -> c.count().value()).sum();
    boolean forGood = sum >= Score.INFINITY.value();
    String last = lastFailure(resource, node).map(words -> ": " + words).orElse("");
    String text;
    Optional<FailureCount> fenced = counts.stream().filter(FailureCount::causedFence).findFirst();
    if (counts.isEmpty()) {
      text = reason.text();
    } else if (fenced.isPresent()) {
      text =
          "its "
              + fenced.get().operation()
              + " failed on that node and required fencing, so the resource is banned from the node"
              + " until you run hactl cleanup";
    } else if (counts.stream().anyMatch(FailureCount::isCrashLoop) && !forGood) {
      text =
          "it repeatedly failed on that node shortly after starting (the default limit applies"
              + " because 'migration-threshold' is not set)"
              + last;
    } else if (forGood) {
      text = "it failed there and is banned from the node" + last;
    } else {
      String limit =
          known
              .inForce(resource, OptionNames.Resource.MIGRATION_THRESHOLD)
              .map(most -> " (migration-threshold is " + most + ")")
              .orElse("");
      text = "it failed there " + Phrases.times(sum) + limit + last;
    }
    List<Remedy> remedies = new ArrayList<>();
    remedies.add(findCause(resource));
    remedies.add(Remedy.hactl("cleanup", resource.base(), "--node", node));
    if (fenced.isPresent()) {
      return new Cause(text, known.position(resource), remedies);
    }
    counts.stream()
        .flatMap(c -> c.retryAt().stream())
        .max(Comparator.naturalOrder())
        .map(at -> "the cluster retries the resource on that node at " + RuleText.moment(at))
        .ifPresent(when -> remedies.add(Remedy.wait(when + ", unless another node runs it")));
    expiry(resource, counts)
        .map(RuleText::moment)
        .ifPresent(at -> remedies.add(Remedy.wait("the failures expire at " + at)));
    return new Cause(text, known.position(resource), remedies);
  }

  static Remedy findCause(ResourceId resource) {
    return Remedy.of(Fix.hactl("history", resource.base()).after("find and fix the cause"));
  }

  private Optional<Instant> expiry(ResourceId resource, List<FailureCount> counts) {
    Optional<Duration> timeout =
        known
            .inForce(resource, OptionNames.Resource.FAILURE_TIMEOUT)
            .flatMap(Durations::read)
            .filter(d -> !d.isZero());
    return timeout.flatMap(
        d -> counts.stream().map(c -> c.last().plus(d)).max(Comparator.naturalOrder()));
  }

  private List<FailureCount> counts(ResourceId resource, NodeName node) {
    return known.state(node).map(NodeState::failures).orElse(List.of()).stream()
        .filter(f -> f.resource().base().equals(resource.base()))
        .toList();
  }

  /** For example, {@code monitor failed with 'port 80 does not answer'}. */
  Optional<String> lastFailure(ResourceId resource, NodeName node) {
    return known.state(node).map(NodeState::history).orElse(List.of()).stream()
        .filter(op -> op.resource().base().equals(resource.base()))
        .filter(FailureExplainer::isFailure)
        .max(Comparator.comparingInt(OperationRecord::callId))
        .map(FailureExplainer::words);
  }

  private static boolean isFailure(OperationRecord op) {
    return !op.key().probes()
        && op.status() != Status.UNKNOWN
        && OperationOutcome.of(op).isFailure();
  }

  private static String words(OperationRecord op) {
    String how =
        !op.exitReason().isEmpty()
            ? "failed with '" + op.exitReason() + "'"
            : op.status() == Status.TIMED_OUT
                ? "timed out"
                : "failed with exit code " + op.exitCode();
    return op.operation() + " " + how;
  }

  /** Explains a resource that is blocked after a failed stop. */
  Cause blocked(ResourceId resource, Optional<NodeName> node, String text) {
    return Cause.at(
        known.position(resource),
        text,
        Remedy.act(
            "stop "
                + resource.base()
                + " manually"
                + node.map(n -> " on " + n).orElse("")
                + " and verify that it has stopped"),
        Remedy.hactl("cleanup", resource.base()));
  }
}
