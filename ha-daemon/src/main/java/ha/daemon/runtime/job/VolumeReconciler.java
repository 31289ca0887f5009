package ha.daemon.runtime.job;

import ha.api.Replica;
import ha.daemon.controller.plan.EffectiveConfig;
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
import ha.storage.host.DrbdSettings;
import ha.storage.host.StorageHost;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when {@link DrbdSettings} updates this node's managed volumes. The files are checked
 * every minute. The kernel is queried only after a change and during a resynchronization, so that
 * an idle daemon starts no programs.
 */
final class VolumeReconciler {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);
  private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

  private final NodeName self;
  private final StorageHost host;
  private final Executor executor;
  private final Consumer<ResourceId> fileRestored;
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile Optional<DesiredVolumes> latest = Optional.empty();

  // Used by the core thread.
  private Optional<MonoTime> lastPass = Optional.empty();
  private ClusterRecord lastRecord = ClusterRecord.EMPTY;

  // Used by one pass at a time; the keys are volume IDs.
  private final Map<String, AppliedSettings> applied = new HashMap<>();
  private final Map<String, String> warnings = new HashMap<>();

  private record DesiredVolumes(Definitions definitions, ClusterRecord record) {}

  private record AppliedSettings(ResyncRates rates, Replica replica) {}

  VolumeReconciler(
      NodeName self, StorageHost host, Executor executor, Consumer<ResourceId> fileRestored) {
    this.self = self;
    this.host = host;
    this.executor = executor;
    this.fileRestored = fileRestored;
  }

  /** Called by the core thread. {@code definitions} is empty while this node may not act. */
  void tick(Optional<Definitions> definitions, ClusterRecord record, MonoTime now) {
    if (definitions.isEmpty() || record.volumes().isEmpty()) {
      latest = Optional.empty();
      return;
    }
    DesiredVolumes desired = new DesiredVolumes(definitions.get(), record);
    latest = Optional.of(desired);
    Duration interval =
        record.position().equals(lastRecord.position()) ? MAX_INTERVAL : MIN_INTERVAL;
    if ((lastPass.isEmpty() || !now.before(lastPass.get().plus(interval)))
        && running.compareAndSet(false, true)) {
      lastPass = Optional.of(now);
      lastRecord = record;
      executor.execute(() -> run(desired));
    }
  }

  void stop() {
    latest = Optional.empty();
  }

  private void run(DesiredVolumes desired) {
    try {
      for (ManagedVolume volume : desired.record().volumes()) {
        if (mayChange(volume)) {
          update(volume, desired);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("Bug: the update of the DRBD settings failed with an exception", e);
    } finally {
      running.set(false);
    }
  }

  private void update(ManagedVolume volume, DesiredVolumes desired) throws InterruptedException {
    ResyncRates rates = ResyncRates.of(desired.definitions());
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
          settings.updateKernel(volume, desired.record().volumes());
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
    DesiredVolumes now = latest.orElse(null);
    return now != null
        && volume.complete()
        && volume.on(self).isPresent()
        && now.record().volumes().contains(volume)
        && !inMaintenance(now, volume.name())
        && jobs(now.record(), volume)
            .flatMap(job -> job.step().stream())
            .allMatch(step -> step.action() == JobAction.WAIT_UNTIL_SYNCED);
  }

  private static Stream<Job> jobs(ClusterRecord record, ManagedVolume volume) {
    return record.jobs().stream()
        .filter(job -> job.state().isActive() && job.plan().uses(volume.name()));
  }

  private boolean inMaintenance(DesiredVolumes now, ResourceId volume) {
    Definitions effective = EffectiveConfig.apply(now.definitions(), now.record(), Instant.now());
    Stream<List<AttributeSet>> options =
        effective.resources().values().stream()
            .filter(top -> top.primitives().stream().anyMatch(part -> part.id().equals(volume)))
            .flatMap(top -> top.withParts().stream())
            .map(ResourceDefinition::options);
    return EffectiveConfig.inMaintenance(now.definitions(), now.record())
        || now.record().override("maintenance/" + self).isPresent()
        || Stream.concat(options, Stream.of(effective.resourceDefaults()))
            .anyMatch(sets ->
                AttributeSet.says(sets, OptionNames.Resource.MANAGED, "false")
                    || AttributeSet.says(sets, OptionNames.Resource.MAINTENANCE, "true"));
  }
}
