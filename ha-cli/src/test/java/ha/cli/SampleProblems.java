package ha.cli;

import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.plan.Problem.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

final class SampleProblems {
  private SampleProblems() {}

  /** A problem as a released daemon reports it. */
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
        remedy,
        Optional.empty(),
        new TreeMap<>(),
        List.of(),
        Optional.empty(),
        Optional.empty());
  }
}
