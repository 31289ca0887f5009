package ha.core.api.verdict;

import ha.api.BackupHealth;
import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.model.ResourceId;
import ha.model.backup.BackupSubject;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.message.Fix;
import ha.model.ownership.DiskRule;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Answers whether a VM has a current backup that can be restored. */
record RestoreAnswer(JudgedVm vm) {
  static final VerdictReason NO_REPOSITORY =
      VerdictCode.VM_NOT_BACKED_UP.reason(
          "no backup repository is set up", Fix.hactl("vm", "backup", "setup", "REPOSITORY"));

  VerdictAnswer answer() {
    AnswerBuilder answer = new AnswerBuilder(VerdictQuestion.RESTORE, vm.view().at());
    List<BackupHealth> backups =
        vm.status().backups().stream().filter(one -> covers(one.subject())).toList();
    files()
        .filter(place -> !place.hasReflinks() && vm.node().isPresent())
        .ifPresent(place ->
            answer.fault(
                VerdictCode.BACKUP_NEEDS_STOP.reason(
                    "it can be backed up only while it is stopped, because its disks are files on "
                        + place.type(),
                    Fix.advice(
                        "stop it for each backup, or restore it to OCFS2 or to its own volume"))));
    for (String disk : DiskRule.foreignDisks(vm.name(), vm.definitions(), vm.view().record())) {
      answer.fault(
          VerdictCode.VM_NOT_BACKED_UP.reason(
              "no backup contains " + disk + ", which is not on a volume",
              Fix.advice("move it to a volume, or back it up in another way")));
    }
    if (vm.definitions().backup().isEmpty()) {
      answer.fault(NO_REPOSITORY);
    } else {
      uncovered(backups).forEach(answer::fault);
      if (!backups.isEmpty()) {
        vm.problems(answer.question(), ProblemEffects.FAULTS, vm.spares()).forEach(answer::fault);
        vm.pendingChecks(answer.question(), vm.spares()).forEach(answer::doubt);
      }
    }
    for (BackupHealth backup : backups) {
      var missing =
          VerdictCode.VM_NOT_BACKED_UP.reason(
              "no backup exists yet", Fix.hactl("vm", "backup", "run", "NAME"));
      if (backup.lastBackup().isEmpty()) {
        answer.fault(missing);
      }
      answer.evidence(backup.lastBackup(), missing);
      answer.evidence(
          backup.lastTest().map(BackupHealth.LastRestoreTest::at),
          VerdictCode.RESTORE_NOT_TESTED.reason(
              "no restore has been tested yet", Fix.hactl("vm", "backup", "test", "NAME")));
    }
    return answer.build();
  }

  /** A reason for each volume of the VM that has no backups. */
  private List<VerdictReason> uncovered(List<BackupHealth> backups) {
    List<VerdictReason> reasons = new ArrayList<>();
    Fix otherWay = Fix.advice("back it up in another way");
    // The volume of a new VM may not exist yet.
    Optional<ResourceId> ownVolume =
        Optional.ofNullable(vm.definitions().vms().get(vm.name()))
            .map(spec -> spec.volume(vm.name()));
    for (Primitive drbd : vm.definitions().primitives()) {
      if (!DrbdVolumes.isOne(drbd) || !vm.needs(drbd.id()) || storesFiles(drbd.id())) {
        continue;
      }
      ManagedVolume volume = vm.view().record().volume(drbd.id()).orElse(null);
      if (volume == null && !ownVolume.equals(Optional.of(drbd.id()))) {
        reasons.add(
            VerdictCode.VM_NOT_BACKED_UP.reason(
                "the cluster cannot back up %s, because it has not created that volume"
                    .formatted(drbd.id()),
                otherWay));
      } else if (volume != null
          && backups.stream().noneMatch(one -> one.subject().source().equals(volume.id()))) {
        reasons.add(
            VerdictCode.VM_NOT_BACKED_UP.reason(
                "the backups do not include its volume " + volume.name(),
                Fix.hactl("vm", "backup", "setup", "--all-volumes"),
                Fix.hactl("vm", "backup", "run", volume.name())));
      }
    }
    if (reasons.isEmpty() && backups.isEmpty()) {
      reasons.add(
          VerdictCode.VM_NOT_BACKED_UP.reason(
              "its disks are not on a volume that the cluster has created", otherWay));
    }
    return reasons;
  }

  private boolean covers(BackupSubject subject) {
    return switch (subject.kind()) {
      case VM -> subject.name().equals(vm.name().value());
      case VOLUME, RAW_VOLUME ->
          vm.needs(new ResourceId(subject.name())) && !storesFiles(new ResourceId(subject.name()));
      case CLUSTER -> false;
    };
  }

  private Optional<VolumeFiles> files() {
    return Optional.ofNullable(vm.definitions().vms().get(vm.name()))
        .flatMap(spec -> vm.view().record().volume(spec.volume(vm.name())))
        .flatMap(ManagedVolume::files);
  }

  /** The VM's own backup has all that the VM needs from such a volume. */
  private boolean storesFiles(ResourceId volume) {
    return files().filter(place -> vm.dependencies().dependsOn(place.mount(), volume)).isPresent();
  }
}
