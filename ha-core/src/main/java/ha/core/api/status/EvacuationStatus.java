package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of the leader's latest evacuation check. The check is too slow to repeat for each
 * status, so the leader keeps the result as an attribute, like a {@link SensorReport}.
 */
public record EvacuationStatus(
    List<EvacuationPending> pending,
    List<EvacuationNoTarget> stranded,
    List<EvacuationBlocked> blocked,
    List<EvacuationHold> holds,
    List<VmUnreachable> unreachable) {
  public static final String ATTRIBUTE = SensorReport.PREFIX + "evacuation";
  public static final EvacuationStatus NONE =
      new EvacuationStatus(List.of(), List.of(), List.of(), List.of(), List.of());

  /** Keeps the attribute within its size limit. */
  private static final int MAX_VMS = 60;

  private static final int MAX_REASON = 500;

  public EvacuationStatus {
    pending = List.copyOf(pending);
    stranded = List.copyOf(stranded);
    blocked = blocked.stream().limit(MAX_VMS).toList();
    holds = holds.stream().limit(MAX_VMS).toList();
    unreachable = unreachable.stream().limit(MAX_VMS).toList();
  }

  static EvacuationStatus of(ApiView view) {
    String value = view.own().attributes().get(ATTRIBUTE);
    try {
      return value == null || view.leading().isEmpty()
          ? NONE
          : Json.read(value, EvacuationStatus.class);
    } catch (IllegalArgumentException e) {
      return NONE; // The value was truncated. The hardware faults are still reported.
    }
  }

  /** The value of the attribute. */
  public Optional<String> write() {
    return equals(NONE) ? Optional.empty() : Optional.of(Json.text(this));
  }

  List<StatusProblem> problems() {
    List<StatusProblem> all = new ArrayList<>();
    unreachable.forEach(kind ->
        all.add(
            StatusProblem.of(
                Problem.Severity.ERROR, Optional.of(kind.vm()), Optional.of(kind.node()), kind)));
    pending.forEach(kind -> all.add(warning(Optional.empty(), kind.node(), kind)));
    stranded.forEach(kind -> all.add(warning(Optional.empty(), kind.node(), kind)));
    blocked.forEach(kind -> all.add(warning(Optional.of(kind.vm()), kind.node(), kind)));
    holds.forEach(kind -> all.add(warning(Optional.of(kind.vm()), kind.node(), kind)));
    return all;
  }

  private static StatusProblem warning(Optional<ResourceId> vm, NodeName node, ProblemKind kind) {
    return StatusProblem.of(Problem.Severity.WARNING, vm, Optional.of(node), kind);
  }

  /** The evacuation of a node is waiting or in progress. */
  public record EvacuationPending(NodeName node, String next) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(node + " has a hardware fault and still runs VMs").next(next);
    }
  }

  /** No other node is clearly healthier. */
  public record EvacuationNoTarget(NodeName node, String reason) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("the VMs stay on " + node + " despite its hardware fault: " + reason)
          .fixes(
              Fix.hactl("status", "-o", "wide")
                  .after("repair the hardware; to compare the nodes, run"));
    }
  }

  /** One VM cannot leave its node safely. */
  public record EvacuationBlocked(ResourceId vm, NodeName node, String reason)
      implements ProblemKind {
    public EvacuationBlocked {
      reason = reason.substring(0, Math.min(reason.length(), MAX_REASON));
    }

    @Override
    public Message message() {
      return Message.of(vm + " is not evacuated from " + node + ": " + reason)
          .fixes(
              Fix.hactl("migrate", vm)
                  .after("remove the cause, or move the VM manually, which may restart it"));
    }
  }

  /** The evacuation is over, and only its override keeps the VM on {@code node}. */
  public record EvacuationHold(ResourceId vm, NodeName node, String request)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              vm
                  + " stays on "
                  + node
                  + " after an evacuation, although the configuration prefers another node")
          .fixes(Fix.hactl("cancel", request).after("to let the VM move back, run"));
    }
  }
}
