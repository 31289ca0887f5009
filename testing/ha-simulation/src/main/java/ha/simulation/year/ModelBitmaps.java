package ha.simulation.year;

import ha.model.job.BackupDetail;
import ha.model.job.BackupDetail.MethodChosen;
import ha.model.job.Job;
import ha.model.volume.ManagedVolume;
import ha.simulation.world.Counters;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The bases that the servers know. It chooses a backup's method by the rules in ADR 14. */
final class ModelBitmaps {
  /** The share of a disk that a guest changes each day. */
  private static final double DAILY_CHANGE = 0.01;

  private record ModelBase(ModelRepository.ModelBackup backup, int disruptions) {}

  private final ReferenceCluster cluster;
  private final ModelRepository repository;
  private final Counters counters;
  private final Map<String, ModelBase> bases = new HashMap<>();

  ModelBitmaps(ReferenceCluster cluster, ModelRepository repository, Counters counters) {
    this.cluster = cluster;
    this.repository = repository;
    this.counters = counters;
  }

  /** The guest was stopped, or its disk has changed. A backup in progress is not affected. */
  void lose(ManagedVolume volume) {
    bases.computeIfPresent(volume.id(), (_, base) -> new ModelBase(base.backup(), -1));
  }

  MethodChosen choose(Job job) {
    BackupDetail detail = job.plan().detail(BackupDetail.class).orElseThrow();
    ModelBase base = bases.get(detail.subject().source());
    boolean usable =
        base != null
            && base.disruptions() == cluster.disruptions
            && repository.has(base.backup().id())
            && !base.backup().manifest().at().isAfter(job.changed())
            && age(base).compareTo(detail.settings().maxBaseAge().orElseThrow()) < 0;
    return new MethodChosen(
        detail.fullReason().or(() -> Optional.of("no base").filter(_ -> !usable)));
  }

  private Duration age(ModelBase base) {
    return Duration.between(base.backup().made(), cluster.now);
  }

  private Optional<ModelBase> chosen(Job job) {
    return job.result().findings(MethodChosen.class).stream()
        .filter(method -> method.fullReason().isEmpty())
        .findFirst()
        .map(_ -> bases.get(job.plan().volumes().getFirst().id()));
  }

  Optional<ModelRepository.ModelBackup> base(Job job) {
    return chosen(job).map(ModelBase::backup);
  }

  /** The share of its disk that the job reads. */
  double share(Job job) {
    return chosen(job).map(base -> DAILY_CHANGE * (age(base).toDays() + 2)).orElse(1.0);
  }

  void stored(Job job, ModelRepository.ModelBackup backup) {
    if (!job.result().findings(MethodChosen.class).isEmpty()) {
      counters.count(
          "backup method: " + (backup.manifest().hasOverlays() ? "differential" : "full"));
      if (!backup.manifest().hasOverlays()) {
        bases.put(backup.manifest().subject().source(), new ModelBase(backup, cluster.disruptions));
      }
    }
  }
}
