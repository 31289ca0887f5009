package ha.cli;

import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.plan.Problem.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

final class SampleProblems {
  private SampleProblems() {}

  /** A problem with only its texts. */
  static StatusProblem withoutCode(
      Severity severity,
      Optional<ResourceId> resource,
      Optional<NodeName> node,
      String text,
      Optional<Instant> since,
      String next,
      Optional<Instant> nextAt,
      String remedy) {
    return new StatusProblem(
        severity,
        resource,
        node,
        text,
        since,
        next,
        nextAt,
        Optional.empty(),
        new TreeMap<>(),
        remedy.isEmpty() ? List.of() : List.of(Fix.advice(remedy)),
        Optional.empty(),
        Optional.empty());
  }
}
