package ha.model.job;

import ha.model.NodeName;
import ha.model.volume.VolumeSnapshot;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The results of the steps that take a snapshot. */
public final class SnapshotFindings {
  private SnapshotFindings() {}

  /**
   * Reported by each replica before the snapshot.
   *
   * @param generations DRBD's generation identifiers, which change when the replicas disconnect
   * @param guest present on the node on which the guest runs
   */
  public record ReplicaPrepared(
      NodeName node, String generations, Optional<SnapshotConsistency> guest)
      implements StepFinding {}

  /** Reported by each node that stores the snapshot. */
  public record SnapshotCreated(Instant at, List<SnapshotDisk> disks) implements StepFinding {
    public SnapshotCreated {
      disks = List.copyOf(disks);
    }
  }

  /** Reported by the node on which the guest runs. */
  public record GuestThawed(SnapshotConsistency consistency, Duration held)
      implements StepFinding {}

  /** The snapshot that the job has taken. Use it only after the step {@code THAW_GUEST}. */
  public static VolumeSnapshot taken(Job job) {
    SnapshotCreated created = job.result().findings(SnapshotCreated.class).getFirst();
    Optional<GuestThawed> guest = job.result().findings(GuestThawed.class).stream().findFirst();
    var spec = job.plan().snapshot().orElseThrow();
    SnapshotConsistency withoutGuest =
        spec.vm().isPresent() ? SnapshotConsistency.STOPPED : SnapshotConsistency.CRASH_CONSISTENT;
    return new VolumeSnapshot(
        spec,
        created.at(),
        guest.map(GuestThawed::consistency).orElse(withoutGuest),
        created.disks(),
        guest.map(GuestThawed::held).orElse(Duration.ZERO));
  }
}
