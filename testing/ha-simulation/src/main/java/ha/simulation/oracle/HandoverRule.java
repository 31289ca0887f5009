package ha.simulation.oracle;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.MigrationVolumes;
import ha.model.plan.PlannedAction;
import ha.simulation.cluster.Blueprint;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.World;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Rules S1 and S7 for a VM on its own volume: only a promotion for a migration may add a second
 * promoted instance, and the volume is not demoted under the VM.
 */
final class HandoverRule {
  private final World world;
  private final RunVerdict verdict;
  private final Map<ResourceId, ResourceId> vmOfVolume;
  private final Set<String> inProgress = new TreeSet<>();

  /** Volumes whose promotion for a migration is still running. */
  private final Set<String> promoting = new TreeSet<>();

  /** By VM, the machine that a running migration sends it from, and the target. */
  private final Map<String, Migration> migrations = new TreeMap<>();

  private record Migration(SimulatedDaemon source, Machine target) {}

  HandoverRule(World world, RunVerdict verdict) {
    this.world = world;
    this.verdict = verdict;
    this.vmOfVolume = new TreeMap<>(MigrationVolumes.of(world.blueprint().definitions()));
  }

  /** The node beside which this operation may promote the volume. */
  Optional<Machine> source(PlannedAction.Operation action) {
    return Optional.ofNullable(action.environment().get(MigrationVolumes.BESIDE_SOURCE))
        .filter(_ -> vmOfVolume.containsKey(new ResourceId(Blueprint.service(action))))
        .map(name -> world.machine(new NodeName(name)));
  }

  void begins(SimulatedDaemon daemon, PlannedAction.Operation action) {
    String service = Blueprint.service(action);
    if (!world.volumes().isEmpty() || !daemon.definitions().vms().isEmpty()) {
      vmOfVolume.putAll(MigrationVolumes.of(daemon.definitions()));
    }
    if (source(action).isPresent()) {
      inProgress.add(service);
      promoting.add(service);
      world.counters().count("promotions for a migration");
    } else if (action.operation().equals("promote")) {
      if (promoting.remove(service)) {
        inProgress.remove(service);
      }
    } else if (action.operation().equals("migrate_to")) {
      migrations.put(
          service, new Migration(daemon, world.machine(action.migrationTarget().orElseThrow())));
    }
    ResourceId vm = vmOfVolume.get(new ResourceId(service));
    if (vm != null
        && action.operation().equals("demote")
        && !verdict.isMisled()
        && isArriving(vm.value(), daemon)) {
      verdict.report(
          "S7",
          service + " is demoted on " + daemon.machine() + " while " + vm + " migrates there");
    }
  }

  void ended(PlannedAction.Operation action) {
    if (action.operation().equals("migrate_to")) {
      migrations.remove(Blueprint.service(action));
    } else if (action.operation().equals("promote")) {
      promoting.remove(Blueprint.service(action));
    }
  }

  /**
   * A node without a leader demotes as {@code no-quorum-policy} says, and is fenced if it cannot.
   */
  private boolean isArriving(String vm, SimulatedDaemon daemon) {
    Migration migration = migrations.get(vm);
    return migration != null
        && migration.target() == daemon.machine()
        && !migration.source().isDead()
        && daemon.core().controller().leader().isPresent();
  }

  boolean allows(String service, int promoted) {
    if (promoted <= 1 && !promoting.contains(service)) {
      inProgress.remove(service);
    }
    return promoted <= (inProgress.contains(service) ? 2 : 1);
  }
}
