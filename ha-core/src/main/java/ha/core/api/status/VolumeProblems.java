package ha.core.api.status;

import ha.api.Replica;
import ha.api.ReplicaProblems;
import ha.api.ReplicaSet;
import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.core.api.view.MigrationMaintenance;
import ha.core.api.view.ReplicaReports;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Finds frozen volumes, hanging disks, and volumes that no replica may serve. */
final class VolumeProblems {
  private VolumeProblems() {}

  /** Adds them, and removes the general warnings that they replace. */
  static void addTo(List<StatusProblem> all, ApiView view) {
    SortedMap<String, ReplicaSet> replicas = new ReplicaReports(view).all();
    List<StatusProblem> found = new ArrayList<>();
    for (var primitive : view.definitions().map(Definitions::primitives).orElse(List.of())) {
      ResourceId volume = primitive.id();
      ReplicaSet set = replicas.getOrDefault(volume.value(), ReplicaSet.EMPTY);
      List<Replica> sides = set.replicas();
      for (Replica side : sides) {
        Optional<NodeName> node = Optional.of(side.node());
        if (side.isFrozen()) {
          found.add(writesFrozen(volume, side, view));
        }
        if (side.hasHangingDisk()) {
          found.add(
              error(volume, node, new ReplicaProblems.DiskNotResponding(volume, side.node())));
        }
        if (side.resync().filter(Replica.Resync::paused).isPresent()) {
          found.add(error(volume, node, new ReplicaProblems.ResyncPaused(volume, side.node())));
        }
        if (side.stale().isPresent()) {
          all.removeIf(p ->
              isGeneral(p) && p.node().equals(node) && p.resource().equals(Optional.of(volume)));
        }
      }
      if (sides.stream().anyMatch(Replica::marked)
          && all.stream()
              .noneMatch(p -> isGeneral(p) && p.resource().equals(Optional.of(volume)))) {
        sides.forEach(side -> outdated(volume, side, view).ifPresent(all::add));
      }
      if (!sides.isEmpty() && view.record().hasLostWrites(volume)) {
        found.add(error(volume, Optional.empty(), new ReplicaProblems.WritesLost(volume)));
        continue;
      }
      // Until the cluster has settled, an unmarked replica may still be starting.
      if (set.isBlockedByMarks() && view.isSettled()) {
        found.add(error(volume, Optional.empty(), new ReplicaProblems.AllReplicasMarked(volume)));
      }
    }
    all.removeIf(p ->
        isGeneral(p) && found.stream().anyMatch(error -> error.resource().equals(p.resource())));
    all.addAll(0, found);
  }

  private static boolean isGeneral(StatusProblem problem) {
    return problem.is(ServiceProblems.ResourceDegraded.class)
        || problem.is(ServiceProblems.ResourceNotPromoted.class);
  }

  /**
   * A role change cancels the monitors and their degraded results, which lasts for a whole live
   * migration. The outdated mark remains.
   */
  private static Optional<StatusProblem> outdated(ResourceId volume, Replica side, ApiView view) {
    NodeName node = side.node();
    if (Replica.isHealthyDisk(side.disk())
        || side.stale().filter(why -> why != Replica.Staleness.NOT_MONITORED).isPresent()) {
      return Optional.empty();
    }
    return view.record()
        .override(ReplicaBehind.key(volume, node))
        .map(mark -> {
          String cause = "its replica is marked as outdated (" + mark.reason() + ")";
          var kind = new ServiceProblems.ResourceDegraded(volume, node, "drbd", cause);
          return StatusProblem.of(
                  Problem.Severity.WARNING, Optional.of(volume), Optional.of(node), kind)
              .withTimes(Optional.of(mark.since()), Optional.empty());
        });
  }

  private static StatusProblem error(ResourceId volume, Optional<NodeName> node, ProblemKind kind) {
    return StatusProblem.of(Problem.Severity.ERROR, Optional.of(volume), node, kind);
  }

  private static StatusProblem writesFrozen(ResourceId volume, Replica side, ApiView view) {
    var kind = new ReplicaProblems.WritesFrozen(volume, side.node(), side.freezeCause());
    ResourceId vm = MigrationVolumes.of(view.definitions().orElseThrow()).get(volume);
    List<Fix> fixes = new ArrayList<>();
    if (vm != null) {
      MigrationMaintenance.of(view, volume, vm).ifPresent(modes -> fixes.addAll(modes.fixes()));
    }
    fixes.addAll(kind.message().fixes());
    return error(volume, Optional.of(side.node()), kind).withFixes(fixes);
  }
}
