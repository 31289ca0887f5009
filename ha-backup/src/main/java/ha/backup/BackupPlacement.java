package ha.backup;

import ha.api.Replica;
import ha.api.ReplicaSet;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject;
import ha.model.ledger.BackupCoverage;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import java.util.Comparator;
import java.util.Optional;

/** Chooses between the two servers that could store the backup of a subject. */
record BackupPlacement(BackupCoverage coverage, BackupSubject subject) {
  /** True for a KVM guest, if differential backups are turned on. */
  boolean tracksChanges() {
    return coverage.definitions().backup().flatMap(BackupSettings::maxBaseAge).isPresent()
        && coverage.vm(subject).filter(vm -> vm.hypervisor() != HypervisorType.XEN).isPresent();
  }

  /**
   * Only the Primary can make a differential backup, so it gets a second attempt. Any other backup
   * prefers the Secondary, and a retry prefers the other server.
   */
  Optional<NodeName> avoided() {
    Optional<BackupStatus> status = coverage.status(subject);
    Optional<NodeName> failed = status.flatMap(BackupStatus::failedNode);
    boolean repeated =
        status.flatMap(BackupStatus::failure).filter(failure -> failure.attempts() > 1).isPresent();
    return !tracksChanges() || (repeated && failed.isPresent())
        ? failed
        : replicas().nodes(replica -> !replica.isPrimary()).stream().findFirst();
  }

  /** The node that the planner will probably choose. */
  Optional<NodeName> likelyNode() {
    Optional<NodeName> avoided = avoided();
    Optional<ManagedVolume> files = coverage.volume(subject).filter(ManagedVolume::hasFiles);
    if (files.isPresent()) {
      var running = coverage.record().outages().nodes(new ResourceId(subject.name()));
      return files.get().nodes().stream()
          .filter(node -> coverage.record().members().containsKey(node))
          .min(
              Comparator.<NodeName, Boolean>comparing(node -> avoided.equals(Optional.of(node)))
                  .thenComparing(node -> !running.contains(node)));
    }
    if (coverage.volume(subject).isEmpty()) {
      return Optional.of(new NodeName(subject.name()));
    }
    ReplicaSet replicas = replicas();
    return replicas.backupSources().stream()
        .min(
            Comparator.<NodeName, Boolean>comparing(node -> avoided.equals(Optional.of(node)))
                .thenComparing(replicas.nodes(Replica::isPrimary)::contains));
  }

  private ReplicaSet replicas() {
    return coverage
        .volume(subject)
        .map(volume -> ReplicaSet.lastReported(coverage.record(), volume.name(), volume.nodes()))
        .orElse(ReplicaSet.EMPTY);
  }
}
