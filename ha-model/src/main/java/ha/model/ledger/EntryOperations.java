package ha.model.ledger;

import ha.model.vm.VmOperation;
import ha.model.vm.VmOperation.JobLock;
import ha.model.vm.VmOperation.MigrationPhase;
import ha.model.vm.VmOperation.VmMigration;
import java.util.List;
import java.util.stream.Stream;

/** Applies a log entry to the operations on VMs. */
final class EntryOperations {
  private EntryOperations() {}

  static List<VmOperation> after(ClusterRecord before, LedgerEntry entry) {
    return switch (entry) {
      case LedgerEntry.VmOperationChanged e when accepts(before, e.operation()) ->
          Stream.concat(others(before, e.operation()), Stream.of(e.operation())).toList();
      case LedgerEntry.VmOperationEnded e -> others(before, e.operation()).toList();
      case LedgerEntry.JobChanged e when !e.job().state().isActive() ->
          before.operations().stream()
              .filter(o -> !(o instanceof JobLock lock && lock.job() == e.job().id()))
              .toList();
      case LedgerEntry _ -> before.operations();
    };
  }

  /** A job and a migration can request the lock at the same time. The order in the log decides. */
  private static boolean accepts(ClusterRecord before, VmOperation operation) {
    return switch (operation) {
      case JobLock lock ->
          !before.operations().contains(lock)
              && before.job(lock.job()).filter(job -> job.state().isActive()).isPresent();
      case VmMigration migration ->
          migration.phase() != MigrationPhase.PREPARING
              || before.operation(migration.resource()).filter(o -> o instanceof JobLock).isEmpty();
      case VmOperation.VmEvacuation _ -> false;
    };
  }

  private static Stream<VmOperation> others(ClusterRecord before, VmOperation operation) {
    String key = operation.key();
    return before.operations().stream().filter(other -> !other.key().equals(key));
  }
}
