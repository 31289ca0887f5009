package ha.core.controller.leader;

import ha.core.controller.state.ControllerView;
import ha.core.controller.state.FailureRules;
import ha.core.controller.state.IndexedDefinitions;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.OptionNames;
import ha.model.history.OperationOutcome;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.OperationRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds the failed operations because of which a member must be fenced. */
final class FenceCauses {
  /** The values of {@code on-fail} that a stop accepts instead of its default, {@code fence}. */
  private static final Set<String> SPARING = Set.of("block", "ignore", "nothing", "restart");

  private FenceCauses() {}

  /** One entry for each such resource that is not yet recorded for this node. */
  static List<LedgerEntry> unrecorded(
      NodeName node, MemberState member, ControllerView view, Instant at) {
    IndexedDefinitions indexed = view.indexed().orElseThrow();
    List<LedgerEntry> entries = new ArrayList<>();
    for (ResourceId resource : member.history().failed()) {
      boolean recorded =
          view.record().failures().stream()
              .anyMatch(f ->
                  f.fenced().isPresent()
                      && f.node().equals(node)
                      && f.resource().base().equals(resource.base()));
      if (recorded || indexed.primitive(resource).isEmpty()) {
        continue;
      }
      member.history().latest(resource).reversed().stream()
          .filter(op -> OperationOutcome.of(op).isFailure() && fences(op, indexed, at))
          .findFirst()
          .map(op ->
              new LedgerEntry.FailureCausedFence(
                  at,
                  resource,
                  node,
                  member.incarnation(),
                  op.operation(),
                  op.interval(),
                  op.exitCode(),
                  FailureRules.cause(op)))
          .ifPresent(entries::add);
    }
    return entries;
  }

  private static boolean fences(OperationRecord op, IndexedDefinitions indexed, Instant at) {
    String reaction = FailureRules.reaction(op, indexed, at).orElse("");
    return switch (op.operation()) {
      case "stop" -> !SPARING.contains(reaction);
      // Without its own on-fail, a demotion takes that of the promoted instance's monitor.
      case "demote" ->
          reaction.isEmpty() ? hasFencingMonitor(op, indexed) : reaction.equals("fence");
      default -> reaction.equals("fence");
    };
  }

  private static boolean hasFencingMonitor(OperationRecord op, IndexedDefinitions indexed) {
    return indexed.primitive(op.resource()).stream()
        .flatMap(primitive -> primitive.operations().stream())
        .anyMatch(o ->
            o.name().equals("monitor")
                && AttributeSet.says(o.options(), OptionNames.Operation.ON_FAIL, "fence"));
  }
}
