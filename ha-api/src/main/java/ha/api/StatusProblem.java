package ha.api;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Code;
import ha.model.message.Coded;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A problem that the status shows. {@link Message} describes its texts.
 *
 * @param text what is wrong, one sentence
 * @param since when it started (UTC)
 * @param next what the cluster does about it automatically; empty if nothing
 * @param nextAt when it does so at the latest (UTC)
 */
public record StatusProblem(
    Problem.Severity severity,
    Optional<ResourceId> resource,
    Optional<NodeName> node,
    String text,
    Optional<Instant> since,
    String next,
    Optional<Instant> nextAt,
    Optional<Code> code,
    SortedMap<String, String> fields,
    List<Fix> fixes,
    Optional<String> subject,
    Optional<Boolean> needsAction) {
  public StatusProblem {
    fields = FixedMap.copyOf(fields);
    fixes = List.copyOf(fixes);
  }

  public static StatusProblem of(
      Problem.Severity severity,
      Optional<ResourceId> resource,
      Optional<NodeName> node,
      ProblemKind kind) {
    Message message = kind.message();
    return new StatusProblem(
        severity,
        resource,
        node,
        message.text(),
        Optional.empty(),
        message.next(),
        Optional.empty(),
        Optional.of(kind.code()),
        kind.fields(),
        message.fixes(),
        Optional.of(message.subject()).filter(subject -> !subject.isEmpty()),
        Optional.of(message.needsAction()));
  }

  /** A problem of one node. */
  public static StatusProblem of(Problem.Severity severity, NodeName node, ProblemKind kind) {
    return of(severity, Optional.empty(), Optional.of(node), kind);
  }

  /** A problem of the whole cluster. */
  public static StatusProblem of(Problem.Severity severity, ProblemKind kind) {
    return of(severity, Optional.empty(), Optional.empty(), kind);
  }

  /** The fixes as one text. */
  public String remedy() {
    return Fix.text(fixes);
  }

  /** Whether this problem is of that kind. */
  public boolean is(Class<? extends ProblemKind> kind) {
    return code.equals(Optional.of(Coded.of(kind)));
  }

  /** Whether an administrator must act. */
  public boolean requiresAction() {
    return needsAction.orElse(next.isEmpty());
  }

  /** The same problem when another one keeps the cluster from taking its next step. */
  public StatusProblem stalled() {
    return withNext("");
  }

  /** The same problem with another automatic next step. Without one, an administrator must act. */
  public StatusProblem withNext(String step) {
    return new StatusProblem(
        severity,
        resource,
        node,
        text,
        since,
        step,
        Optional.empty(),
        code,
        fields,
        fixes,
        subject,
        Optional.of(step.isEmpty()));
  }

  public StatusProblem withTimes(Optional<Instant> start, Optional<Instant> nextAction) {
    return new StatusProblem(
        severity,
        resource,
        node,
        text,
        start,
        next,
        nextAction,
        code,
        fields,
        fixes,
        subject,
        needsAction);
  }

  public StatusProblem withCode(Coded kind) {
    return new StatusProblem(
        severity,
        resource,
        node,
        text,
        since,
        next,
        nextAt,
        Optional.of(kind.code()),
        fields,
        fixes,
        subject,
        needsAction);
  }

  public StatusProblem withFixes(List<Fix> others) {
    return new StatusProblem(
        severity,
        resource,
        node,
        text,
        since,
        next,
        nextAt,
        code,
        fields,
        others,
        subject,
        needsAction);
  }
}
