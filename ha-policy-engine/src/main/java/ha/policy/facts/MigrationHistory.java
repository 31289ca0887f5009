package ha.policy.facts;

import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Interprets the results of {@code migrate_to} and {@code migrate_from} together. */
final class MigrationHistory {
  /** The location of a VM after its source has sent it. */
  enum Arrival {
    /** The VM has arrived. Only the stop on the source remains. */
    ELSEWHERE,
    /** Sent, but the target has not answered. */
    UNDECIDED,
    /** The target has no history for the VM: nothing ran there, or the target has restarted. */
    STAYS,
    /** It did not arrive. */
    HERE
  }

  private MigrationHistory() {}

  private static @Nullable Node target(DecisionFacts facts, OperationRecord op) {
    return op.migrationTarget().map(facts::node).orElse(null);
  }

  /** Handles a migration in progress. If the source is lost, the progress is unknown. */
  static void pending(DecisionFacts facts, Resource r, Node source, OperationRecord op) {
    Node target = target(facts, op);
    if (target != null && target.online && source.unclean) {
      r.dangling.add(target);
    } else if (target != null && target.online && source.online) {
      r.partialSource = source;
      r.partialTarget = target;
    }
  }

  /** Handles a successful {@code migrate_to}. */
  static Arrival sent(DecisionFacts facts, Resource r, Node source, OperationRecord op) {
    Node target = target(facts, op);
    if (target == null) {
      return Arrival.HERE;
    }
    Optional<OperationRecord> received = half(r, target, "migrate_from", source, target);
    if (received.isPresent() && ended(received.get())) {
      if (succeeded(received.get())) {
        return Arrival.ELSEWHERE;
      }
      if (target.online && !leftSince(r, target, received.get(), target)) {
        HistoryReader.activeOn(facts, r, target);
      }
      return Arrival.HERE;
    }
    if (!target.online) {
      return Arrival.HERE;
    }
    if (unknown(r, target)) {
      return Arrival.STAYS;
    }
    if (leftSince(r, target, op, source)) {
      return Arrival.HERE;
    }
    if (source.online) {
      r.partialSource = source;
      r.partialTarget = target;
      r.partialSent = true;
    }
    HistoryReader.activeOn(facts, r, target);
    return Arrival.UNDECIDED;
  }

  /**
   * Handles a failed {@code migrate_to}. A partial VM may be on the target, unless the target has
   * no history for it or has a newer result.
   */
  static void sendingFailed(DecisionFacts facts, Resource r, Node source, OperationRecord op) {
    Node target = target(facts, op);
    if (target == null || !target.online || unknown(r, target)) {
      return;
    }
    Optional<OperationRecord> received =
        half(r, target, "migrate_from", source, target).filter(MigrationHistory::succeeded);
    boolean left =
        received.isPresent()
            ? leftSince(r, target, received.get(), target)
            : leftSince(r, target, op, source);
    if (!left) {
      HistoryReader.activeOn(facts, r, target);
    }
  }

  /** Handles a failed {@code migrate_from}. The VM may still be on the source. */
  static void receivingFailed(DecisionFacts facts, Resource r, Node target, OperationRecord op) {
    Node source = op.migrationSource().map(facts::node).orElse(null);
    if (source == null || !source.online || unknown(r, source)) {
      return;
    }
    Optional<OperationRecord> sent = half(r, source, "migrate_to", source, target);
    boolean left =
        sent.isPresent()
            ? succeeded(sent.get()) && leftSince(r, source, sent.get(), source)
            : leftSince(r, source, op, target);
    if (!left) {
      HistoryReader.activeOn(facts, r, source);
    }
  }

  /** The last operation that is one half of a migration between these two. */
  private static Optional<OperationRecord> half(
      Resource r, Node node, String operation, Node source, Node target) {
    return history(r, node)
        .filter(op ->
            op.operation().equals(operation)
                && op.migrationSource().equals(Optional.of(source.name))
                && op.migrationTarget().equals(Optional.of(target.name)))
        .reduce((first, second) -> second);
  }

  /** Whether the node's history has no completed operation for the resource. */
  private static boolean unknown(Resource r, Node node) {
    return history(r, node).noneMatch(MigrationHistory::ended);
  }

  /** Whether the node has a newer result, other than a monitor that found the resource active. */
  private static boolean leftSince(Resource r, Node node, OperationRecord than, Node thanOn) {
    return history(r, node)
        .filter(op -> ended(op) && !foundActive(op))
        .anyMatch(op -> newer(op, than, node == thanOn));
  }

  private static boolean foundActive(OperationRecord op) {
    return op.operation().equals("monitor") && op.exitCode() != OcfExitCode.NOT_RUNNING;
  }

  private static boolean succeeded(OperationRecord op) {
    return ended(op) && op.exitCode() == OcfExitCode.OK;
  }

  private static boolean ended(OperationRecord op) {
    return op.status() != Status.PENDING;
  }

  /** Compares by call ID on the same node, and by time across nodes. */
  private static boolean newer(OperationRecord op, OperationRecord than, boolean sameNode) {
    if (sameNode) {
      return op.callId() > than.callId();
    }
    return op.lastChange().isPresent()
        && than.lastChange().isPresent()
        && op.lastChange().get().isAfter(than.lastChange().get());
  }

  private static Stream<OperationRecord> history(Resource r, Node node) {
    return node.history().stream().filter(op -> op.resource().equals(r.id));
  }
}
