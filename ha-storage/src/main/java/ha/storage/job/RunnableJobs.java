package ha.storage.job;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.ledger.ClusterRecord;
import ha.model.plan.PlannedAction.Operation;
import ha.model.vm.VmOperation;
import java.util.List;

/**
 * Selects the jobs for a node's {@link JobWorker}. A job is omitted while its step is in the way of
 * a resource operation. The worker then interrupts the step, and repeats it later.
 */
public final class RunnableJobs {
  private RunnableJobs() {}

  /** {@code running} are the operations that the node's agents have not completed. */
  public static List<Job> on(NodeName node, ClusterRecord record, List<Operation> running) {
    return record.jobs().stream().filter(job -> !givesWay(job, node, record, running)).toList();
  }

  private static boolean givesWay(
      Job job, NodeName node, ClusterRecord record, List<Operation> running) {
    JobStep step = job.step().filter(_ -> job.waitingFor().contains(node)).orElse(null);
    if (step == null) {
      return false;
    }
    return switch (step.action()) {
      // A real VM may need the test guest's memory.
      case BOOT_BACKUP ->
          running.stream().anyMatch(RunnableJobs::bringsVm) || isMigrationTarget(node, record);
      // DRBD cannot demote an open device, and the node would be fenced.
      case WRITE_SNAPSHOT, WRITE_BACKUP ->
          running.stream().anyMatch(operation -> demotes(operation, step.volume()));
      case JobAction _ -> false;
    };
  }

  /** The promotion of its volume precedes the start of a VM. */
  private static boolean bringsVm(Operation operation) {
    return operation.operation().equals("promote")
        || (operation.operation().equals("start")
            && operation.agent().has(AgentTrait.VIRTUAL_MACHINE));
  }

  private static boolean isMigrationTarget(NodeName node, ClusterRecord record) {
    return record.operations().stream()
        .anyMatch(operation ->
            operation instanceof VmOperation.VmMigration migration
                && migration.target().equals(node));
  }

  private static boolean demotes(Operation operation, ResourceId volume) {
    return operation.resource().base().equals(volume.value())
        && List.of("demote", "stop").contains(operation.operation());
  }
}
