package ha.vm.snapshot;

import ha.agents.AttributeSink;
import ha.api.job.HostInventory.FileSystemUsage;
import ha.api.job.VolumeRequest.ReportLostSnapshot;
import ha.host.domain.RunningVm;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeFiles;
import ha.model.volume.VolumeSnapshot;
import ha.storage.host.MountedFiles;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.storage.host.WaitClock;
import ha.storage.job.ManagedVolumeProblems.FileSystemLow;
import ha.vm.host.GuestDiskFiles;
import ha.vm.snapshot.SnapshotProblems.DiskFileReplaced;
import ha.vm.snapshot.SnapshotProblems.SnapshotUnknown;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work on disk files that no job does: it deletes forgotten snapshots, and reports lost ones,
 * replaced disks, and a file system that fills up.
 */
public record FileSystemWatch(
    StorageHost host, NodeName self, AttributeSink attributes, Consumer<ReportLostSnapshot> lost) {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  public void schedule(DaemonTasks tasks) {
    PeriodicTask task =
        tasks.repeatWhile(
            "disk-files",
            Duration.ofMinutes(1),
            Urgency.URGENT,
            state ->
                state.recent()
                    && state.record().volumes().stream().anyMatch(ManagedVolume::hasFiles),
            state -> {
              for (VolumeFiles place : places(state.record())) {
                try {
                  reportSpace(place);
                  checkSnapshots(
                      place,
                      () ->
                          tasks
                              .current()
                              .filter(now -> SnapshotWatch.mayDelete(now, self))
                              .map(CoreSnapshot::record));
                } catch (IOException e) {
                  LOG.warn("cannot check the files in {}: {}", place.directory(), e.getMessage());
                }
              }
              reportReplacedFiles(state.record());
            });
    tasks.onChange((before, after) -> {
      if (after.record().activeJobs().count() < before.record().activeJobs().count()) {
        task.runSoon();
      }
    });
  }

  /** One for each file system. */
  public static List<VolumeFiles> places(ClusterRecord record) {
    Map<ResourceId, VolumeFiles> byMount = new TreeMap<>();
    record
        .volumes()
        .forEach(
            volume -> volume.files().ifPresent(place -> byMount.putIfAbsent(place.mount(), place)));
    return List.copyOf(byMount.values());
  }

  /** A file system that does not answer keeps its last report. */
  public void reportSpace(VolumeFiles place) throws IOException, InterruptedException {
    MountedFiles files = new MountedFiles(new StorageTools(host), place);
    String name = FileSystemLow.attribute(place.mount());
    if (!files.isMounted()) {
      attributes.set(name, Optional.empty());
      return;
    }
    files
        .usage()
        .map(FileSystemUsage::freePercent)
        .ifPresent(free ->
            attributes.set(
                name,
                Optional.of(free)
                    .filter(_ -> free < FileSystemUsage.LOW_PERCENT)
                    .map(String::valueOf)));
  }

  /** All VMs share one wait, so that many affected VMs do not delay the other checks. */
  public void reportReplacedFiles(ClusterRecord record) throws InterruptedException {
    List<VmRecord> suspects = new ArrayList<>();
    for (VmRecord vm : record.vms()) {
      Optional<List<String>> replaced = replacedFiles(record, vm);
      if (replaced.filter(List::isEmpty).isPresent()) {
        attributes.set(DiskFileReplaced.attribute(vm.name()), Optional.empty());
      } else if (replaced.isPresent()) {
        suspects.add(vm);
      }
    }
    if (!suspects.isEmpty()) {
      WaitClock.current().sleep(GuestDiskFiles.CONFIRMATION);
    }
    for (VmRecord vm : suspects) {
      replacedFiles(record, vm)
          .ifPresent(paths ->
              attributes.set(DiskFileReplaced.attribute(vm.name()), paths.stream().findFirst()));
    }
  }

  /** Empty if the hypervisor does not answer. The VM then keeps its last report. */
  private Optional<List<String>> replacedFiles(ClusterRecord record, VmRecord vm)
      throws InterruptedException {
    boolean runsOnFiles =
        record
                .attributes()
                .getOrDefault(self, new TreeMap<>())
                .containsKey(RunningVm.attribute(vm.name()))
            && vm.spec().fileSystem().isPresent();
    try {
      return Optional.of(
          runsOnFiles ? new GuestDiskFiles(new StorageTools(host), vm).replacedNow() : List.of());
    } catch (IOException e) {
      LOG.warn("cannot check the disk files of {}: {}", vm.name(), e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Each online node has a step before the snapshot is created, so it knows the job that needs it.
   *
   * @param state the latest cluster state; empty if it may be outdated
   */
  public void checkSnapshots(VolumeFiles place, Supplier<Optional<ClusterRecord>> state)
      throws IOException, InterruptedException {
    MountedFiles files = new MountedFiles(new StorageTools(host), place);
    List<String> unknown = new ArrayList<>();
    for (ManagedVolume volume : state.get().map(ClusterRecord::volumes).orElse(List.of())) {
      if (!volume.hasFiles() || !volume.provider().equals(place.mount()) || !files.isMounted()) {
        continue;
      }
      // A job can take a snapshot at any time, so the state is read again after the directory.
      SortedMap<String, String> found = files.snapshots(volume);
      Optional<ClusterRecord> record = state.get();
      for (Map.Entry<String, String> file : found.entrySet()) {
        if (record.isEmpty() || wanted(record.get()).contains(file.getValue())) {
          continue;
        }
        if (UnwantedSnapshots.mayDelete(record.get(), file.getValue())) {
          LOG.info("deleting the forgotten snapshot {}", file.getKey());
          files.delete(List.of(file.getKey()));
        } else {
          unknown.add(file.getKey());
        }
      }
      for (VolumeSnapshot snapshot : volume.snapshots()) {
        if (snapshot.spec().nodes().contains(self) && isLost(volume, snapshot)) {
          lost.accept(new ReportLostSnapshot(volume.name(), snapshot.spec().id(), self));
        }
      }
    }
    SnapshotUnknown.report(attributes, Optional.of(place.mount()), unknown);
  }

  private static Set<String> wanted(ClusterRecord record) {
    return Stream.concat(
            record.volumes().stream()
                .flatMap(volume -> volume.snapshots().stream())
                .map(VolumeSnapshot::spec),
            record.activeJobs().flatMap(job -> job.plan().snapshot().stream()))
        .map(SnapshotSpec::id)
        .collect(Collectors.toSet());
  }

  /** If the disk is missing too, the file system was just unmounted, or cannot be read. */
  private boolean isLost(ManagedVolume volume, VolumeSnapshot snapshot)
      throws IOException, InterruptedException {
    for (VolumeSnapshot.SnapshotDisk disk : snapshot.disks()) {
      if (volume.numbers().contains(disk.number())
          && host.list(snapshot.device(volume, disk, self)).isEmpty()
          && !host.list(volume.device()).isEmpty()) {
        return true;
      }
    }
    return false;
  }
}
