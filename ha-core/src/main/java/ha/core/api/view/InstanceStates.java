package ha.core.api.view;

import ha.api.ResourceStatus.State;
import ha.core.controller.state.NodeReport;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.history.InstanceState;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Converts operation histories to the instance states of the API. */
public final class InstanceStates {
  private InstanceStates() {}

  /** The state of a resource on the reporting node. With several instances, the most active one. */
  public static State of(NodeReport report, String resource) {
    Map<ResourceId, List<OperationRecord>> copies =
        report.history().stream()
            .filter(r -> r.resource().base().equals(resource))
            .collect(Collectors.groupingBy(OperationRecord::resource));
    return copies.values().stream()
        .map(InstanceStates::of)
        .max(Comparator.naturalOrder())
        .orElse(State.STOPPED);
  }

  /** State after {@code history} (oldest first) of one instance on one node. */
  public static State of(List<OperationRecord> history) {
    InstanceState state = InstanceState.of(history);
    Role role = state.role().orElse(Role.STOPPED);
    if (role.isActive() && state.failure().isPresent()) {
      return state.failure().get().status() == Status.UNKNOWN ? State.UNKNOWN : State.FAILED;
    }
    return switch (role) {
      case STOPPED -> State.STOPPED;
      case STARTED -> State.STARTED;
      case UNPROMOTED -> State.UNPROMOTED;
      case PROMOTED -> State.PROMOTED;
    };
  }
}
