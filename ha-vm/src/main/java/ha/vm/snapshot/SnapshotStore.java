package ha.vm.snapshot;

import ha.model.job.SnapshotFindings.ReplicaPrepared;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import java.io.IOException;
import java.util.List;
import java.util.function.IntConsumer;

/** The parts of a snapshot's steps that differ between logical volumes and files. */
sealed interface SnapshotStore permits ReplicaSnapshots, FileSnapshots {

  /**
   * The state of a node before the guest is held.
   *
   * @param generations see {@link ReplicaPrepared}
   * @param writable whether a guest or a file system could be writing from this node
   */
  record StoreState(String generations, boolean writable) {}

  /** Does everything that need not happen while the guest is held. */
  StoreState prepare() throws IOException, InterruptedException;

  boolean needsPause();

  /** Runs on a writable node, after its guest was held. */
  void settle() throws IOException, InterruptedException;

  List<SnapshotDisk> create(IntConsumer progress) throws IOException, InterruptedException;

  /** Makes the snapshot durable after the guest's release, and returns the state at that time. */
  StoreState finish() throws IOException, InterruptedException;

  void requireValid(List<SnapshotDisk> disks) throws IOException, InterruptedException;

  void delete() throws IOException, InterruptedException;
}
