package ha.policy.facts;

import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import java.util.List;
import java.util.function.Predicate;

/** Determines which recurring operations are still active on a node. */
public final class RecurringOperations {
  private RecurringOperations() {}

  /**
   * A recurring operation is active from the last start to the next stop. A monitor for the stopped
   * role is active after that stop. Pacemaker reschedules an operation whose only known result is
   * an expired failure.
   */
  static void read(
      DecisionFacts facts,
      Resource r,
      Node node,
      List<OperationRecord> operations,
      Predicate<OperationRecord> expired) {
    if (!node.online) {
      return;
    }
    int stop = lastOf(operations, "stop");
    int since = activeSince(operations, stop);
    for (int i = 0; i < operations.size(); i++) {
      OperationRecord op = operations.get(i);
      boolean lives = since >= stop && i >= since;
      boolean watchesStopped = i > stop && op.expectedExitCode() == OcfExitCode.NOT_RUNNING;
      boolean runs = !op.interval().isZero() && (lives || watchesStopped);
      if (runs) {
        boolean begun = op.status() == Status.PENDING;
        DecisionFacts.ActiveRecurring active =
            new DecisionFacts.ActiveRecurring(r, op.operation(), op.interval(), node, begun);
        String key = key(r, op.operation(), op.interval().toMillis(), node);
        boolean first = facts.recurring.put(key, active) == null;
        boolean tooOld = expired.test(op) && HistoryReader.isPacemakers(node.attributes);
        if (first && (begun || tooOld)) {
          facts.repeated.add(key);
        }
      }
    }
  }

  /** The operations since the resource last became active, oldest first. */
  static List<OperationRecord> sinceLastActivation(List<OperationRecord> operations) {
    int stop = lastOf(operations, "stop");
    int since = activeSince(operations, stop);
    return since < 0 ? List.of() : operations.subList(Math.max(since, stop + 1), operations.size());
  }

  private static int lastOf(List<OperationRecord> operations, String name) {
    int last = -1;
    for (int i = 0; i < operations.size(); i++) {
      OperationRecord op = operations.get(i);
      if (op.operation().equals(name) && op.status() == Status.DONE) {
        last = i;
      }
    }
    return last;
  }

  /**
   * The index at which the resource became active: its start if the history still has it, otherwise
   * a promotion or demotion, otherwise the first monitor that found it active.
   */
  private static int activeSince(List<OperationRecord> operations, int stop) {
    int start = -1;
    int role = -1;
    int found = -1;
    for (int i = 0; i < operations.size(); i++) {
      OperationRecord op = operations.get(i);
      switch (op.operation()) {
        case "start", "migrate_from" -> start = i;
        case "promote", "demote" -> role = i;
        case "monitor" -> {
          boolean active =
              op.exitCode() == OcfExitCode.OK || op.exitCode() == OcfExitCode.RUNNING_PROMOTED;
          if (found <= stop && active) {
            found = i;
          }
        }
        default -> {}
      }
    }
    return start >= 0 ? start : role >= 0 ? role : found;
  }

  /** The unique key of a recurring operation. */
  public static String key(Resource r, String operation, long intervalMillis, Node node) {
    return r + "|" + operation + "|" + intervalMillis + "|" + node;
  }
}
