package ha.vm.drill;

import ha.api.job.VolumeRequest;
import ha.jobs.NodeHandlers;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.StoredBackup;
import ha.model.job.BackupDetail;
import ha.model.job.DrillDetail;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.PruneDetail;
import ha.model.ledger.ClusterRecord;
import ha.model.snapshot.Standing;
import ha.model.system.PrivateFiles;
import ha.model.vm.DiskImage;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates and deletes the test VM. */
record DrillVm(DrillClient cluster, DrillDetail drill) {
  private static final Duration FOR_SERVER = Duration.ofMinutes(15);

  static final NodeHandlers<DrillVm> HANDLERS =
      new NodeHandlers<DrillVm>(
              run -> new DrillVm(new DrillClient(run), run.detail(DrillDetail.class)))
          .on(JobAction.DRILL_CREATE, DrillVm::create)
          .on(JobAction.DRILL_CLEAN_UP, DrillVm::cleanUp);

  private void create() throws IOException, InterruptedException {
    Path image = Path.of("/run/had", drill.vm() + ".raw");
    PrivateFiles.replace(image, new DrillGuest(drill.id()).image(drill.hypervisor()));
    try {
      cluster.complete(
          creation(
              drill,
              new DiskImage(cluster.run().self(), image.toString(), DiskImage.ImageFormat.RAW)));
    } finally {
      Files.deleteIfExists(image);
    }
  }

  static VolumeRequest.CreateVm creation(DrillDetail drill, DiskImage image) {
    SortedMap<String, String> settings =
        new TreeMap<>(new DrillGuest(drill.id()).settings(drill.hypervisor(), drill.bridge()));
    settings.put(VmSpec.FREEZE, "false");
    return new VolumeRequest.CreateVm(
        drill.vm(),
        DrillGuest.MEMORY_BYTES,
        1,
        Optional.of(image),
        Optional.empty(),
        Optional.empty(),
        Optional.of(DrillGuest.DISK_BYTES),
        new VolumeRequest.StorageTarget(
            drill.nodes(), drill.volumeGroup(), drill.disks(), Optional.empty()),
        Optional.of(drill.hypervisor()),
        Optional.of(drill.bridge()),
        Optional.empty(),
        Optional.empty(),
        /* setUpSsh= */ true,
        /* start= */ true,
        settings);
  }

  /** Both servers run this step, so that either may be lost. Only the first online one acts. */
  private void cleanUp() throws IOException, InterruptedException {
    MonoTime end = cluster.host().now().plus(FOR_SERVER);
    ResourceId volume = new ResourceId(VmSpec.defaultVolume(drill.vm().value()));
    StorageTools.await(() -> {
      ClusterRecord record = cluster.record();
      if (record.job(cluster.run().job().id()).stream()
          .flatMap(job -> job.failures().stream())
          .anyMatch(failure -> failure.action() == JobAction.DRILL_CLEAN_UP)) {
        throw new IOException(
            "to finish the cleanup, run: hactl vm remove " + drill.vm() + " --delete-disks");
      }
      List<NodeName> online =
          drill.nodes().stream()
              .filter(node -> record.node(node).standing() == Standing.MEMBER)
              .toList();
      // A server that is only booting would otherwise keep its replica.
      return cluster.host().state().recent()
          && online.indexOf(cluster.run().self()) == 0
          && (end.before(cluster.host().now())
              || (online.size() == 2
                  && record.activeJob(volume).isEmpty()
                  && cluster.status().settled()));
    });
    List<String> ids = cluster.record().volume(volume).map(ManagedVolume::id).stream().toList();
    if (cluster.status().resource(drill.vm()).isPresent()) {
      cluster.complete(new VolumeRequest.RemoveVm(drill.vm(), ids));
    } else if (!ids.isEmpty()) {
      cluster.complete(new VolumeRequest.RemoveVolume(volume));
    }
    deleteBackups();
  }

  /** The drill does not wait for this, because a large repository can need hours. */
  private void deleteBackups() throws IOException, InterruptedException {
    for (Job job : cluster.record().jobs()) {
      Optional<String> backup =
          BackupDetail.stored(job)
              .filter(stored ->
                  job.id() > cluster.run().job().id()
                      && stored.subject().name().equals(drill.vm().value()))
              .map(StoredBackup::id);
      if (backup.isPresent()
          && cluster.record().jobs().stream()
              .noneMatch(other ->
                  other
                      .plan()
                      .detail(PruneDetail.class)
                      .flatMap(PruneDetail::remove)
                      .equals(backup))) {
        cluster.start(new VolumeRequest.PruneBackups(backup, false));
      }
    }
  }
}
