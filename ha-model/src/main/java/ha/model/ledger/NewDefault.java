package ha.model.ledger;

import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.backup.BackupSubject;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.HangingDiskTimeout;
import ha.model.definition.TakeoverWindow;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A default that an upgraded cluster gets only after its owner has confirmed it. The confirmation
 * is a revision in the log, so both nodes learn of a takeover window as of any other (ADR 11).
 *
 * @param key the name of the setting
 * @param effect a sentence for the preview
 */
public record NewDefault(String key, String effect) {
  /** Older daemons read an absent key as "off". */
  public static final int FORMAT = 11;

  /** The key of the monthly comparison of replicas, which is not in the configuration. */
  public static final String VERIFY = "verify";

  private static final String FORMER = "#former-";

  /**
   * The defaults whose confirmation would change something.
   *
   * @param active from {@link Revision#definitions}
   */
  public static List<NewDefault> pending(
      Revision revision, Definitions active, List<VmRecord> vms, List<ManagedVolume> volumes) {
    if (revision.hasNewDefaults()) {
      return List.of();
    }
    List<NewDefault> all = new ArrayList<>();
    if (isTurnedOff(active, TakeoverWindow.KEY) && active.servers().size() <= 2) {
      all.add(
          new NewDefault(
              TakeoverWindow.KEY,
              "a server that cannot fence its lost peer resumes its own writes after 45 s, and a"
                  + " peer that is fenced later is not taken over automatically"));
    }
    if (isTurnedOff(active, HangingDiskTimeout.KEY)) {
      all.add(
          new NewDefault(
              HangingDiskTimeout.KEY,
              "a server whose disk hangs for 3 min is fenced, and its VMs move"));
    }
    List<String> raw =
        active.backup().filter(backup -> backup.allVolumesByDefault().isPresent()).stream()
            .flatMap(backup ->
                BackupCoverage.subjects(active, vms, volumes).stream()
                    .filter(subject -> subject.kind() == BackupSubject.SubjectKind.RAW_VOLUME)
                    .map(BackupSubject::name)
                    .filter(name -> !backup.exclude().contains(new ResourceId(name))))
            .toList();
    if (!raw.isEmpty()) {
      all.add(
          new NewDefault(
              "all-volumes",
              "the backup schedule includes %s, and the retention rules delete their older backups"
                  .formatted(Phrases.few(raw, 10, ", "))));
    }
    List<String> unverified =
        unverified(revision, vms, volumes).stream().map(volume -> volume.name().value()).toList();
    if (!unverified.isEmpty()) {
      all.add(
          new NewDefault(
              VERIFY,
              "the replicas of %s are compared every 30 days"
                  .formatted(Phrases.few(unverified, 10, ", "))));
    }
    return List.copyOf(all);
  }

  /** A volume that was created for a typed VM had a schedule, so its owner has removed that. */
  public static List<ManagedVolume> unverified(
      Revision revision, List<VmRecord> vms, List<ManagedVolume> volumes) {
    return volumes.stream()
        .filter(_ -> revision.newDefaults().isEmpty())
        .filter(volume -> volume.complete() && !volume.hasFiles() && !volume.isOldReplica())
        .filter(volume -> volume.verify().schedule().isEmpty())
        .filter(volume ->
            vms.stream()
                .noneMatch(vm -> vm.volumeId().equals(volume.id()) && vm.convertedFrom().isEmpty()))
        .toList();
  }

  private static boolean isTurnedOff(Definitions active, String key) {
    return active.clusterOptions().stream().anyMatch(set -> set.id().equals(FORMER + key));
  }

  /** The configuration as version 1.2.0 reads it. */
  static Definitions turnedOffIn(Definitions read) {
    List<AttributeSet> options = new ArrayList<>(read.clusterOptions());
    absentOptions(read)
        .forEach(key -> options.add(AttributeSet.of(FORMER + key, Score.ZERO, key, "0s")));
    return new Definitions(
        read.cluster(),
        options,
        read.nodes(),
        read.resources(),
        read.constraints(),
        read.fenceDevices(),
        read.fencingTopology(),
        read.resourceDefaults(),
        read.operationDefaults(),
        read.tags(),
        read.access(),
        read.alerts(),
        read.vms(),
        read.backup()
            .map(backup ->
                backup.allVolumesByDefault().isPresent() ? backup.withoutRawVolumes() : backup));
  }

  /** Both options affect only DRBD volumes. */
  private static List<String> absentOptions(Definitions read) {
    return read.primitives().stream().anyMatch(DrbdVolumes::isOne)
        ? Stream.of(TakeoverWindow.KEY, HangingDiskTimeout.KEY)
            .filter(key -> AttributeSet.withoutRule(read.clusterOptions(), key).isEmpty())
            .toList()
        : List.of();
  }
}
