package ha.api;

import ha.api.ConfigLoss.LossKind;
import ha.model.ResourceId;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.Retention;
import ha.model.definition.AlertDefinition;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Rehearsals;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the data and the protections that a new configuration takes from the cluster. A loss that
 * follows from another one, such as the backups of a removed VM, is not listed.
 */
public final class LossGuard {
  private final Definitions now;
  private final Definitions next;
  private final ClusterRecord record;
  private final Set<ResourceId> remaining;
  private final List<ConfigLoss> losses = new ArrayList<>();

  private LossGuard(Definitions now, Definitions next, ClusterRecord record) {
    this.now = now;
    this.next = next;
    this.record = record;
    remaining = next.primitives().stream().map(Primitive::id).collect(Collectors.toSet());
  }

  public static List<ConfigLoss> losses(Definitions now, Definitions next, ClusterRecord record) {
    LossGuard guard =
        new LossGuard(
            now,
            record.revision().map(active -> active.withItsDefaults(next)).orElse(next),
            record);
    guard.vms();
    now.vms().keySet().forEach(guard::disks);
    guard.volumes();
    now.backup().ifPresent(guard::backups);
    guard.alerts();
    guard.failover();
    return List.copyOf(guard.losses);
  }

  /** Throws unless the list is empty. */
  public static void refuse(List<ConfigLoss> losses) throws Refusal {
    if (!losses.isEmpty()) {
      throw new Refusal(ConfigLoss.refusal(losses));
    }
  }

  private void vms() {
    for (ResourceId vm : now.vmResources().map(Primitive::id).toList()) {
      if (!remaining.contains(vm)) {
        add(LossKind.VM, vm.value(), "the VM " + vm + " is shut down and removed");
      } else if (now.vms().containsKey(vm) && !next.vms().containsKey(vm)) {
        add(LossKind.VM, vm.value(), "the VM " + vm + " leaves the section 'vms'");
      }
    }
  }

  /** A disk that was never created, or whose removal is already configured, is no loss. */
  private void disks(ResourceId vm) {
    VmSpec before = now.vms().get(vm);
    VmSpec after = next.vms().get(vm);
    if (before == null || after == null) {
      return;
    }
    record.vm(vm).stream()
        .flatMap(existing -> existing.attached(DeviceType.DISK).stream())
        .map(VmDevice::name)
        .filter(disk -> before.disks().contains(disk) && !after.disks().contains(disk))
        .forEach(disk ->
            add(
                LossKind.DISK,
                LossKind.DISK.lossName(vm + "/" + disk),
                "the disk %s is detached from %s".formatted(disk, vm)));
  }

  private void volumes() {
    Set<ResourceId> omitted =
        now.primitives().stream()
            .map(Primitive::id)
            .filter(id -> !remaining.contains(id))
            .collect(Collectors.toCollection(TreeSet::new));
    now.vms()
        .forEach((vm, spec) -> {
          if (!next.vms().containsKey(vm)) {
            omitted.remove(spec.volume(vm));
          }
        });
    for (ManagedVolume volume : record.volumes()) {
      volume.resources().stream()
          .filter(omitted::contains)
          .findFirst()
          .ifPresent(id ->
              add(
                  LossKind.VOLUME,
                  LossKind.VOLUME.lossName(id),
                  "the volume %s is no longer %s"
                      .formatted(
                          volume.name(), id.equals(volume.name()) ? "replicated" : "mounted")));
    }
  }

  private void backups(BackupSettings before) {
    BackupSettings after = next.backup().orElse(null);
    if (after == null) {
      add(LossKind.BACKUPS, "all backups end, because the section 'backup' is removed");
      return;
    }
    if (!before.repository().equals(after.repository())) {
      add(
          LossKind.REPOSITORY,
          "the repository changes, so the backups in "
              + before.repository().text()
              + " are no longer listed");
    }
    retention(before.keep(), after.keep());
    boolean unscheduled = before.schedule().isPresent() && after.schedule().isEmpty();
    if (unscheduled) {
      add(LossKind.BACKUP_SCHEDULE, "the scheduled backups end");
    }
    subjects(before, after, unscheduled);
    if (before.checkParts().isPresent() && after.checkParts().isEmpty()) {
      add(LossKind.REPOSITORY_CHECK, "the repository is no longer read to find damaged data");
    }
    if (before.restoreTest().schedule().isPresent()
        && after.restoreTest().schedule().isEmpty()
        && !unscheduled) {
      add(LossKind.RESTORE_TEST, "the scheduled restore tests end");
    }
  }

  private void retention(Retention before, Retention after) {
    retention("keep-last", before.last(), after.last());
    retention("keep-daily", before.daily(), after.daily());
    retention("keep-weekly", before.weekly(), after.weekly());
    retention("keep-monthly", before.monthly(), after.monthly());
  }

  private void retention(String key, int before, int after) {
    if (after < before) {
      add(
          LossKind.RETENTION,
          ConfigLoss.retentionName(key, after),
          "older backups are deleted, because '%s' decreases from %s to %s"
              .formatted(key, before, after));
    }
  }

  /** {@code unscheduled} is true if the end of the common schedule is already listed. */
  private void subjects(BackupSettings before, BackupSettings after, boolean unscheduled) {
    List<BackupSubject> possible = BackupCoverage.subjects(next, record.vms(), record.volumes());
    for (BackupSubject subject : BackupCoverage.subjects(now, record.vms(), record.volumes())) {
      if (subject.kind() == SubjectKind.CLUSTER
          || !remaining.contains(new ResourceId(subject.name()))
          || before.scheduleOf(subject).isEmpty()) {
        continue;
      }
      boolean included = possible.contains(subject) && after.includes(subject);
      if (!included || (after.scheduleOf(subject).isEmpty() && !unscheduled)) {
        add(
            LossKind.BACKUP,
            LossKind.BACKUP.lossName(subject.name()),
            "the scheduled backups of %s end".formatted(subject.text()));
      }
    }
  }

  private void alerts() {
    if (!now.alerts().isEmpty() && next.alerts().isEmpty()) {
      add(LossKind.ALERTS, "all alerts end, because the last recipient is removed");
    } else if (reportsProblems(now) && !reportsProblems(next)) {
      add(LossKind.ALERTS, "no recipient gets alerts about errors and warnings any more");
    }
  }

  private static boolean reportsProblems(Definitions definitions) {
    return definitions.alerts().values().stream().anyMatch(AlertDefinition::receivesProblems);
  }

  /** A single server has no failover to lose. */
  private void failover() {
    if (now.servers().size() < 2 || next.servers().size() < 2) {
      return;
    }
    if (turnsOff(OptionNames.Cluster.FENCING)) {
      add(LossKind.FENCING, "the automatic failover ends, because fencing is turned off");
    }
    if (turnsOff(OptionNames.Cluster.STARTUP_FENCING)) {
      add(LossKind.STARTUP_FENCING, "a node that is missing at the start is no longer fenced");
    }
    if (Rehearsals.isScheduled(now) && !Rehearsals.isScheduled(next)) {
      add(LossKind.REHEARSAL, "the weekly failover rehearsal ends");
    }
  }

  private boolean turnsOff(String option) {
    return !AttributeSet.says(now.clusterOptions(), option, "false")
        && AttributeSet.says(next.clusterOptions(), option, "false");
  }

  private void add(LossKind kind, String text) {
    losses.add(new ConfigLoss(kind, kind.lossName(), text));
  }

  private void add(LossKind kind, String name, String text) {
    losses.add(new ConfigLoss(kind, name, text));
  }
}
