package ha.core.api.verdict;

import ha.api.BackupHealth;
import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.model.ResourceId;
import ha.model.backup.BackupSubject;
import ha.model.message.Fix;
import java.util.List;

/** Answers whether a VM has a current backup that can be restored. */
record RestoreAnswer(JudgedVm vm) {
  VerdictAnswer answer() {
    AnswerBuilder answer = new AnswerBuilder(VerdictQuestion.RESTORE, vm.view().at());
    List<BackupHealth> backups =
        vm.status().backups().stream().filter(one -> covers(one.subject())).toList();
    if (vm.definitions().backup().isEmpty()) {
      answer.fault(
          VerdictCode.VM_NOT_BACKED_UP.reason(
              "no backup repository is set up", Fix.hactl("vm", "backup", "setup", "REPOSITORY")));
    } else if (backups.isEmpty()) {
      answer.fault(
          VerdictCode.VM_NOT_BACKED_UP.reason(
              "the cluster's backups do not include its disks",
              Fix.hactl("vm", "convert", "VM"),
              Fix.advice("back it up in another way")));
    } else {
      vm.problems(answer.question(), ProblemEffects.FAULTS, vm.spares()).forEach(answer::fault);
    }
    for (BackupHealth backup : backups) {
      var missing =
          VerdictCode.VM_NOT_BACKED_UP.reason(
              "it has no backup yet", Fix.hactl("vm", "backup", "run", "NAME"));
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

  private boolean covers(BackupSubject subject) {
    return switch (subject.kind()) {
      case VM -> subject.name().equals(vm.name().value());
      case VOLUME -> vm.needs(new ResourceId(subject.name()));
      case CLUSTER -> false;
    };
  }
}
