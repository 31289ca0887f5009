package ha.vm.reboot;

import ha.agents.guest.ConfiguredVm;
import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.api.Replica;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdStatistics;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.jobs.ClusterApi;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.ResourceDefinition;
import ha.model.key.Spelling;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.Decision;
import ha.model.snapshot.Standing;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.check.ResourceDependencies;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a daemon's departure while the other server catches up. Leaving would stop the VMs, and
 * take their only current replicas offline (safety rule S16). Use it once, on one thread.
 */
public final class ResyncWait {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final String REASON = "its server is shutting down";

  /** Also covers the start of the replicas on a server that has just rejoined. */
  private static final Duration MAX_STALL = Duration.ofMinutes(2);

  /** The promotion score follows a little after the end of a resynchronization. */
  private static final Duration AFTER_SYNC = Duration.ofSeconds(30);

  private final NodeName self;
  private final StorageTools tools;
  private final DaemonTasks tasks;
  private final ClusterApi cluster;
  private final Set<ResourceId> awaited = new TreeSet<>();
  private final Set<ResourceId> moved = new TreeSet<>();
  private final Map<ResourceId, Long> leastKib = new TreeMap<>();
  private Optional<MonoTime> advanced = Optional.empty();

  public ResyncWait(NodeName self, StorageHost host, DaemonTasks tasks, ClusterApi cluster) {
    this.self = self;
    this.tools = new StorageTools(host);
    this.tasks = tasks;
    this.cluster = cluster;
  }

  /**
   * The volumes in use that are current only here, and that another server is going to have soon.
   * Thread-safe.
   */
  public List<ResourceId> laggingVolumes() {
    CoreSnapshot state = tasks.latest();
    if (state.definitions().isEmpty()
        || state.inMaintenance(self)
        || OperatorOverride.ClusterShutdown.in(state.record()).isPresent()
        || ConfiguredVm.all(state.definitions().get()).isEmpty()) {
      return List.of();
    }
    return state.definitions().get().primitives().stream()
        .filter(DrbdVolumes::isOne)
        .map(ResourceDefinition::id)
        .filter(volume -> lags(volume, state))
        .toList();
  }

  private boolean lags(ResourceId volume, CoreSnapshot state) {
    ClusterRecord record = state.record();
    Replica own = Replica.of(record.attributes(), volume, self).orElse(null);
    if (own == null
        || !(own.isPrimary() || feedsPrimary(own))
        || !own.isUpToDate()
        || own.isFrozen()
        || own.peers().stream().anyMatch(peer -> peer.disk().contains("Diskless"))) {
      return false;
    }
    return record
        .volume(volume)
        .map(ManagedVolume::nodes)
        .orElseGet(state.definitions().orElseThrow()::servers)
        .stream()
        .filter(node ->
            !node.equals(self)
                && record.node(node).standing() == Standing.MEMBER
                && !state.inMaintenance(node))
        .filter(node ->
            record.override(new OperatorOverride.Standby(node, Optional.empty()).key()).isEmpty())
        .anyMatch(node -> !own.isInSync() || record.outdatedReplicas(volume).containsKey(node));
  }

  /** A guest on the other server reads from this replica while its own one catches up. */
  private static boolean feedsPrimary(Replica own) {
    return own.peers().stream()
        .anyMatch(peer -> peer.role().equals("Primary") && peer.disk().contains("Inconsistent"));
  }

  /** Call this every few seconds. Meanwhile, it migrates the VMs whose replicas are in sync. */
  public boolean continues() throws InterruptedException {
    List<ResourceId> volumes = laggingVolumes();
    if (hasAdvanced(volumes) || advanced.isEmpty()) {
      advanced = Optional.of(tasks.now());
    }
    try {
      PlanSummary plan =
          cluster.ask(
              Endpoints.PREVIEW,
              new OrderRequest(new Order.StandbyOrder(self, true, Optional.empty(), REASON)));
      awaited.addAll(vmsOn(volumes));
      List<ResourceId> interrupted =
          plan.downtime().stream().map(PlanSummary.Downtime::resource).toList();
      awaited.retainAll(interrupted);
      if (awaited.isEmpty()
          && volumes.stream()
              .flatMap(id -> Replica.of(tasks.latest().record().attributes(), id, self).stream())
              .noneMatch(ResyncWait::feedsPrimary)) {
        return false;
      }
      migrate(plan);
    } catch (Refusal e) {
      LOG.info("cannot check or start the migrations: {}", e.getMessage());
    }
    return tasks.now().before(advanced.get().plus(volumes.isEmpty() ? AFTER_SYNC : MAX_STALL));
  }

  /** The VMs that a departure would have stopped at the last check. */
  public List<ResourceId> awaitedVms() {
    return List.copyOf(awaited);
  }

  private List<ResourceId> vmsOn(List<ResourceId> volumes) {
    return tasks.latest().definitions().stream()
        .flatMap(all -> {
          ResourceDependencies dependencies = new ResourceDependencies(all);
          return ConfiguredVm.all(all).stream()
              .map(ConfiguredVm::name)
              .filter(
                  vm -> volumes.stream().anyMatch(volume -> dependencies.dependsOn(vm, volume)));
        })
        .toList();
  }

  private void migrate(PlanSummary plan) throws Refusal {
    for (PlanSummary.Step step : plan.steps()) {
      if (step.action().equals(Spelling.of(Decision.Kind.MIGRATE))
          && step.from().equals(Optional.of(self))
          && moved.add(new ResourceId(step.subject()))) {
        Order move =
            new Order.MigrateOrder(
                new ResourceId(step.subject()), step.to(), Optional.empty(), REASON);
        cluster.ask(Endpoints.ORDER, new OrderRequest(move, Optional.of(List.of())));
      }
    }
  }

  /** Reads the kernel's counters, because one percent of a large disk takes minutes. */
  private boolean hasAdvanced(List<ResourceId> volumes) throws InterruptedException {
    boolean less = false;
    try {
      String states = tools.query(Duration.ofSeconds(10), DrbdDriver.statistics(DrbdDriver.ALL));
      for (Map.Entry<String, List<Replica>> volume :
          Replica.all(new NodeAttributes(tasks.latest().record().attributes())).entrySet()) {
        ResourceId name = new ResourceId(volume.getKey());
        long kib =
            DrbdStatistics.parse(volume.getValue().getFirst().device(), states)
                .filter(DrbdStatistics::isResyncing)
                .map(DrbdStatistics::outOfSyncKib)
                .orElse(Long.MAX_VALUE);
        less |= kib < leastKib.getOrDefault(name, Long.MAX_VALUE);
        leastKib.merge(name, kib, Math::min);
      }
    } catch (IOException e) {
      LOG.warn("cannot read the progress of the resynchronization: {}", e.getMessage());
    }
    // A volume can be queued behind any other one.
    return less && !volumes.isEmpty();
  }
}
