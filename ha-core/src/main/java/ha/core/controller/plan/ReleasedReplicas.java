package ha.core.controller.plan;

import ha.api.Replica;
import ha.api.ReplicaSet;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.ReplicaMove;
import ha.model.ledger.ClusterRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stops the replica that a move gives up. That replica belongs to the volume until the job has seen
 * the other one continue alone. If the other one fails before that, the ban ends, so that the VM
 * can still fail over.
 */
public final class ReleasedReplicas {
  private ReleasedReplicas() {}

  /** True if this change of a job can begin or end a ban. No plan depends on any other one. */
  public static boolean dependOn(Job changed, ClusterRecord before) {
    return Stream.concat(Stream.of(changed), before.job(changed.id()).stream())
        .anyMatch(job -> job.isAt(JobAction.RELEASE_REPLICA));
  }

  /** The node on which the volume must not run. */
  static Optional<NodeName> bannedNode(ResourceId volume, ClusterRecord record) {
    return record
        .activeJobs()
        .filter(job -> job.isAt(JobAction.RELEASE_REPLICA) && job.plan().uses(volume))
        .filter(job -> !isMigrating(job, record))
        .map(job -> ReplicaMove.of(job.plan(), record.volumes()))
        .filter(move -> isOnlyWriter(move.kept(), volume, record))
        .flatMap(move -> move.from().stream())
        .findFirst();
  }

  private static boolean isMigrating(Job job, ClusterRecord record) {
    return job.plan().vmName().flatMap(record::operation).isPresent();
  }

  private static boolean isOnlyWriter(NodeName node, ResourceId volume, ClusterRecord record) {
    ReplicaSet replicas = ReplicaSet.lastReported(record, volume, record.members().keySet());
    return replicas.nodes(Replica::isPrimary).equals(List.of(node))
        && replicas.current().contains(node);
  }
}
