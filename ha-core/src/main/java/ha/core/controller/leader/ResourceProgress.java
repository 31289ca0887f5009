package ha.core.controller.leader;

import ha.api.ProgressPage.Kind;
import ha.core.controller.event.Step;
import ha.core.controller.plan.Transition;
import ha.core.controller.state.ResultText;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.history.OperationOutcome;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OperationRecord;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The progress of single resources, for commands that wait for a result. */
final class ResourceProgress {
  private ResourceProgress() {}

  static void reportFailure(NodeName node, OperationRecord result, Step step) {
    if (OperationOutcome.of(result).isFailure() && !OperationOutcome.isImpossible(result)) {
      step.progress(
          Kind.FAILED,
          Optional.of(result.resource()),
          Optional.of(node),
          result.operation() + " " + result.resource() + " on " + node,
          ResultText.describe(result));
    }
  }

  /** The resources with a planned or running operation. Empty while a fence is planned. */
  static Optional<SortedSet<ResourceId>> busy(
      Transition transition, Collection<MemberState> members) {
    if (!transition.prepared().fenced().isEmpty()) {
      return Optional.empty();
    }
    SortedSet<ResourceId> busy = new TreeSet<>(transition.prepared().awaitingMigration());
    for (int i = 0; i < transition.plan().actions().size(); i++) {
      if (transition.action(i) instanceof PlannedAction.Operation operation
          && transition.progress(i) != Transition.Progress.DONE) {
        busy.add(operation.resource());
      }
    }
    members.stream()
        .flatMap(member -> member.inFlight().stream())
        .filter(operation -> operation.interval().isZero())
        .forEach(operation -> busy.add(operation.resource()));
    return Optional.of(busy);
  }
}
