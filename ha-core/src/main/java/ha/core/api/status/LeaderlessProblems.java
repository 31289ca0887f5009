package ha.core.api.status;

import ha.api.ClusterStatus.Waiting;
import ha.api.ResourceStatus.State;
import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.core.api.view.InstanceStates;
import ha.core.api.view.QuorumProblems;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.plan.Problem.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The work that a node leaves undone while it has no quorum (safety rule S18). */
final class LeaderlessProblems {
  /** An election or a fence usually ends sooner. */
  private static final Duration QUIET = Duration.ofSeconds(30);

  private LeaderlessProblems() {}

  static List<StatusProblem> of(ApiView view, Definitions definitions) {
    Optional<Waiting> waiting =
        view.quorum().waiting().filter(w -> w.since().plus(QUIET).isBefore(view.at()));
    if (waiting.isEmpty() || definitions.witnesses().contains(view.self())) {
      return List.of();
    }
    List<StatusProblem> found = new ArrayList<>();
    for (ResourceDefinition.Primitive resource : definitions.primitives()) {
      if (InstanceStates.of(view.own(), resource.id().value()) == State.FAILED) {
        found.add(
            StatusProblem.of(
                Severity.ERROR,
                Optional.of(resource.id()),
                Optional.of(view.self()),
                new QuorumProblems.RestartNeedsQuorum(resource.id())));
      }
    }
    if (definitions.backup().isPresent()) {
      found.add(StatusProblem.of(Severity.WARNING, new QuorumProblems.BackupsNeedQuorum()));
    }
    found.replaceAll(problem -> problem.withFixes(waiting.get().fixes()));
    return List.copyOf(found);
  }
}
