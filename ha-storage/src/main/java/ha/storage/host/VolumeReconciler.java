package ha.storage.host;

import ha.api.Replica;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResyncRates;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.ledger.ClusterRecord;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when {@link DrbdSettings} updates this node's managed volumes. The files are checked
 * every minute. The kernel is queried only after a change and during a resynchronization, so that
 * an idle daemon starts no programs.
 */
public final class VolumeReconciler {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);
  private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

  private final NodeName self;
  private final StorageHost host;
  private final DaemonTasks tasks;
  private final Consumer<ResourceId> fileRestored;
  private final Function<CoreSnapshot, Definitions> withOverrides;
  private final BiFunction<ClusterRecord, ResourceId, Optional<Job>> changer;
  private volatile MonoTime nextPass;

  // Used by one pass at a time; the keys are volume IDs.
  private final Map<String, AppliedSettings> applied = new HashMap<>();
  private final Map<String, String> warnings = new HashMap<>();

  private record AppliedSettings(ResyncRates rates, Replica replica) {}

  public VolumeReconciler(
      NodeName self,
      StorageHost host,
      DaemonTasks tasks,
      Consumer<ResourceId> fileRestored,
      Function<CoreSnapshot, Definitions> withOverrides,
      BiFunction<ClusterRecord, ResourceId, Optional<Job>> changer) {
    this.changer = changer;
    this.withOverrides = withOverrides;
    this.self = self;
    this.host = host;
    this.tasks = tasks;
    this.nextPass = tasks.now();
    this.fileRestored = fileRestored;
  }

  /** The task is urgent, because a start needs the file and a resynchronization the rates. */
  public void schedule() {
    PeriodicTask task =
        tasks.repeatWhile(
            "drbd-settings", MAX_INTERVAL, Urgency.URGENT, VolumeReconciler::isNeeded, this::run);
    tasks.onChange((before, after) -> {
      if (isNeeded(after) && !after.record().position().equals(before.record().position())) {
        task.runAfter(nextPass.since(tasks.now()));
      }
    });
  }

  private static boolean isNeeded(CoreSnapshot state) {
    return state.mayAct() && state.definitions().isPresent() && !state.record().volumes().isEmpty();
  }

  private void run(CoreSnapshot desired) throws InterruptedException {
    nextPass = tasks.now().plus(MIN_INTERVAL);
    for (ManagedVolume volume : desired.record().volumes()) {
      if (mayChange(volume)) {
        update(volume, desired);
      }
    }
  }

  private void update(ManagedVolume volume, CoreSnapshot desired) throws InterruptedException {
    ResyncRates rates = ResyncRates.of(desired.definitions().orElseThrow());
    DrbdSettings settings = new DrbdSettings(host, self, rates);
    Replica replica = Replica.of(desired.record().attributes(), volume.name(), self).orElse(null);
    try {
      if (settings.updateFile(
          volume, () -> mayChange(volume) && jobs(desired.record(), volume).findAny().isEmpty())) {
        LOG.info("wrote the missing DRBD file of {}", volume.name());
        if (replica == null) {
          fileRestored.accept(volume.name());
        }
      }
      if (replica != null && mayChange(volume)) {
        AppliedSettings next = new AppliedSettings(rates, replica);
        if (replica.resync().isPresent() || !next.equals(applied.get(volume.id()))) {
          settings.updateKernel(volume, desired.record().volumes(), desired.format());
          applied.put(volume.id(), next);
        }
      }
      warnings.remove(volume.id());
    } catch (IOException e) {
      applied.remove(volume.id());
      String cause = String.valueOf(e.getMessage());
      if (!cause.equals(warnings.put(volume.id(), cause))) {
        LOG.warn("cannot update the DRBD settings of {}: {}", volume.name(), cause);
      }
    }
  }

  /** A job that only waits for a resynchronization needs the rates and the order to be applied. */
  private boolean mayChange(ManagedVolume volume) {
    CoreSnapshot now = tasks.current().filter(VolumeReconciler::isNeeded).orElse(null);
    return now != null
        && volume.complete()
        && volume.on(self).isPresent()
        && now.record().volumes().contains(volume)
        && !inMaintenance(now, volume.name())
        && jobs(now.record(), volume)
            .flatMap(job -> job.step().stream())
            .allMatch(step -> step.action() == JobAction.WAIT_UNTIL_SYNCED);
  }

  /** A backup or a verification must not keep a resynchronization from getting its settings. */
  private Stream<Job> jobs(ClusterRecord record, ManagedVolume volume) {
    return changer.apply(record, volume.name()).stream();
  }

  private boolean inMaintenance(CoreSnapshot now, ResourceId volume) {
    Definitions effective = withOverrides.apply(now);
    Stream<List<AttributeSet>> options =
        effective.resources().values().stream()
            .filter(top -> top.primitives().stream().anyMatch(part -> part.id().equals(volume)))
            .flatMap(top -> top.withParts().stream())
            .map(ResourceDefinition::options);
    return now.inMaintenance(self)
        || Stream.concat(options, Stream.of(effective.resourceDefaults()))
            .anyMatch(sets ->
                AttributeSet.says(sets, OptionNames.Resource.MANAGED, "false")
                    || AttributeSet.says(sets, OptionNames.Resource.MAINTENANCE, "true"));
  }
}
