package ha.simulation.world;

import ha.api.job.JobMessages.StepOutcome;
import ha.host.schedule.CoreSnapshot;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.SnapshotFindings.GuestThawed;
import ha.model.job.SnapshotFindings.SnapshotCreated;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.vm.snapshot.SnapshotKeeper;
import ha.vm.snapshot.SnapshotWatch;
import ha.vm.snapshot.UnwantedSnapshots;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Tracks the LVM snapshots and the frozen guests that the steps of jobs leave on each machine. */
public final class SimulatedSnapshots {
  private final Map<NodeName, Set<String>> copies = new HashMap<>();

  /** The daemon that has frozen the guest, by node and snapshot. The next daemon thaws it. */
  private final Map<List<Object>, SimulatedDaemon> frozen = new HashMap<>();

  private boolean halfWritten;

  /** The IDs of the snapshots on the node's disk, including partly created ones. */
  public Set<String> on(NodeName node) {
    return copies.computeIfAbsent(node, _ -> new TreeSet<>());
  }

  public boolean hasFrozenGuest() {
    return frozen.values().stream().anyMatch(daemon -> !daemon.isDead());
  }

  /** True from the first write of a rollback until a rollback has written everything. */
  public boolean isHalfWritten() {
    return halfWritten;
  }

  /** A step can have its effect although it never ends. */
  void begin(SimulatedDaemon daemon, Job job) {
    SnapshotSpec spec = job.plan().snapshot().orElse(null);
    if (spec == null) {
      return;
    }
    switch (job.step().orElseThrow().action()) {
      case FREEZE_GUEST ->
          spec.vm()
              .filter(vm -> daemon.machine().instance(vm.name().value()).isUp())
              .ifPresent(_ -> frozen.put(key(daemon, spec), daemon));
      case CREATE_SNAPSHOT -> on(daemon.machine().name()).add(spec.id());
      case WRITE_SNAPSHOT -> halfWritten = true;
      case JobAction _ -> {}
    }
  }

  StepOutcome finish(SimulatedDaemon daemon, Job job) {
    SnapshotSpec spec = job.plan().snapshot().orElse(null);
    JobAction action = job.step().orElseThrow().action();
    if (spec == null) {
      return new StepOutcome.StepDone(JobResult.NONE);
    }
    Set<String> own = on(daemon.machine().name());
    JobResult result = JobResult.NONE;
    switch (action) {
      case CREATE_SNAPSHOT -> {
        ManagedVolume volume = job.plan().volume(job.step().orElseThrow());
        List<SnapshotDisk> disks =
            volume.numbers().stream()
                .map(number -> new SnapshotDisk(number, volume.disk(number).bytes()))
                .toList();
        result = JobResult.of(new SnapshotCreated(job.changed(), disks));
      }
      case THAW_GUEST, CANCEL_FREEZE -> {
        SimulatedDaemon freezer = frozen.remove(key(daemon, spec));
        if (freezer != null && action == JobAction.THAW_GUEST) {
          if (freezer.isDead()) {
            return new StepOutcome.StepFailed("the guest was thawed too early");
          }
          result = JobResult.of(new GuestThawed(SnapshotConsistency.FROZEN, Duration.ofSeconds(1)));
        }
      }
      case DELETE_SNAPSHOT -> own.remove(spec.id());
      case CHECK_SNAPSHOT, WRITE_SNAPSHOT -> {
        if (!own.contains(spec.id())) {
          return new StepOutcome.StepFailed("the snapshot is missing");
        }
        halfWritten &= action != JobAction.WRITE_SNAPSHOT;
      }
      case JobAction _ -> {}
    }
    return new StepOutcome.StepDone(result);
  }

  /** Deletes snapshots that the cluster state no longer lists, as the real daemon does. */
  void keep(NodeName node, CoreSnapshot state) {
    if (!on(node).isEmpty() && SnapshotWatch.mayDelete(state, node)) {
      Set<String> wanted = SnapshotKeeper.wanted(state.record(), node);
      on(node)
          .removeIf(id -> !wanted.contains(id) && UnwantedSnapshots.mayDelete(state.record(), id));
    }
  }

  private static List<Object> key(SimulatedDaemon daemon, SnapshotSpec spec) {
    return List.of(daemon.machine().name(), spec.id());
  }
}
