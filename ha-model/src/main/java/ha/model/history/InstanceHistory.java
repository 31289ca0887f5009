package ha.model.history;

import ha.model.OperationKey;
import ha.model.snapshot.OperationRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The latest result of each operation of one instance on one node. Immutable, and its size is
 * independent of the cluster's size.
 *
 * @param latest oldest first
 * @param failingAtStop monitors that were failing when the resource was stopped, until it is
 *     started again
 */
public record InstanceHistory(List<OperationRecord> latest, List<OperationRecord> failingAtStop) {
  public static final InstanceHistory NOTHING = new InstanceHistory(List.of(), List.of());

  /** The operation by which an agent applies changed parameters. */
  public static final String RELOAD = "reload-agent";

  public InstanceHistory {
    latest = List.copyOf(latest);
    failingAtStop = List.copyOf(failingAtStop);
  }

  public InstanceState state() {
    return InstanceState.of(latest);
  }

  /** Whether it may run, its newest stop did not succeed, and it was not started since. */
  public boolean hasFailedToStop() {
    return state().mayRun()
        && latest.stream()
            .map(OperationRecord::operation)
            .filter(List.of("start", "stop", "migrate_from")::contains)
            .reduce((_, last) -> last)
            .filter("stop"::equals)
            .isPresent();
  }

  /** Whether the latest result of any operation is a failure. */
  public boolean hasFailed() {
    return latest.stream().anyMatch(op -> OperationOutcome.of(op).isFailure());
  }

  public boolean isEmpty() {
    return latest.isEmpty() && failingAtStop.isEmpty();
  }

  // ---- what happens --------------------------------------------------------------------------

  /** Returns a copy with this result added. */
  public InstanceHistory with(OperationRecord op) {
    List<OperationRecord> all = put(latest, op);
    List<OperationRecord> failing = failingAtStop;
    boolean succeeded = OperationOutcome.isAsPlanned(op);
    switch (op.operation()) {
      case "start", "migrate_from" -> failing = List.of();
      case "stop" -> {
        if (succeeded) {
          for (OperationRecord last : all) {
            if (last.key().recurs() && !OperationOutcome.isAsPlanned(last)) {
              failing = put(failing, last);
            }
          }
          all =
              without(all, last -> last.key().recurs() || last.operation().startsWith("migrate_"));
        }
      }
      case RELOAD -> {
        if (succeeded) {
          all = all.stream().map(last -> last.key().recurs() ? last : reloaded(last, op)).toList();
        }
      }
      case String ignored -> {}
    }
    return new InstanceHistory(all, failing);
  }

  /**
   * Updates a record as if it had run with the reloaded parameters. Its restart digest is kept,
   * because a reload may receive more non-reloadable parameters than a start.
   */
  private static OperationRecord reloaded(OperationRecord op, OperationRecord reload) {
    OperationRecord now = op.given(reload.given());
    return op.given()
        .restartParameters()
        .map(names -> now.restartingFor(names, op.given().restartDigest()))
        .orElse(now);
  }

  /**
   * Removes a canceled monitor, for example in maintenance. An unexpected last result is kept, so
   * that dependents do not start on a failed or stopped resource (safety rule S7).
   */
  public InstanceHistory unwatched(OperationKey monitor) {
    List<OperationRecord> all = without(latest, op -> op.key().equals(monitor));
    for (OperationRecord last : latest) {
      if (last.key().equals(monitor) && !OperationOutcome.isAsPlanned(last)) {
        OperationRecord look = last.once();
        boolean isNewest =
            all.stream()
                .noneMatch(op -> op.key().equals(look.key()) && op.callId() >= look.callId());
        all = isNewest ? put(all, look) : all;
      }
    }
    return new InstanceHistory(all, failingAtStop);
  }

  public InstanceHistory changed(UnaryOperator<OperationRecord> change) {
    return new InstanceHistory(latest.stream().map(change).toList(), failingAtStop);
  }

  /** Replaces the record with the same key and sorts by call ID. */
  private static List<OperationRecord> put(List<OperationRecord> before, OperationRecord op) {
    List<OperationRecord> all = new ArrayList<>(without(before, old -> old.key().equals(op.key())));
    all.add(op);
    all.sort(Comparator.comparingInt(OperationRecord::callId));
    return all;
  }

  private static List<OperationRecord> without(
      List<OperationRecord> before, Predicate<OperationRecord> gone) {
    return before.stream().filter(gone.negate()).toList();
  }
}
