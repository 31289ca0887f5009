package ha.storage.host;

import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.JobContext;
import ha.jobs.JobUpdate;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.ledger.LedgerEntry;
import ha.model.volume.ManagedVolume;
import ha.storage.plan.DiskChanges;
import ha.storage.plan.Preflight;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts one job that consists only of {@link DiskChanges}. */
public final class TestDiskJobs {
  public static final StorageTarget DEFAULT_TARGET =
      new StorageTarget(List.of(), Optional.empty(), new TreeMap<>(), Optional.empty());

  private final JobContext context;
  private final Consumer<List<LedgerEntry>> log;
  private final DiskChanges changes;

  public TestDiskJobs(
      JobContext context, List<HostInventory> hosts, Consumer<List<LedgerEntry>> log) {
    this.context = context;
    this.log = log;
    JobRequest unused =
        new JobRequest(new VolumeRequest.VerifyVolume(new ResourceId("unused")), false, "");
    changes =
        new DiskChanges(new Preflight(context, new JobSubmission(unused, hosts, new TreeMap<>())));
  }

  public void create(ResourceId name, int disks, long bytes) throws Refusal {
    changes.create(
        name,
        DEFAULT_TARGET,
        IntStream.range(0, disks)
            .mapToObj(number -> new DiskChanges.NewDisk(number, bytes, Optional.empty()))
            .toList(),
        volume -> volume);
    start();
  }

  public void add(ResourceId name, int number, long bytes) throws Refusal {
    changes.add(volume(name), List.of(new DiskChanges.NewDisk(number, bytes, Optional.empty())));
    start();
  }

  public void grow(ResourceId name, int number, long bytes) throws Refusal {
    changes.grow(volume(name), number, bytes, false);
    start();
  }

  public void delete(ResourceId name, int number) throws Refusal {
    changes.delete(volume(name), number);
    start();
  }

  private ManagedVolume volume(ResourceId name) {
    return context.record().volume(name).orElseThrow();
  }

  private void start() {
    JobPlan plan =
        new JobPlan(
            JobPlan.JobKind.GROW,
            changes.volumes(),
            Stream.concat(changes.preparation().stream(), changes.completion().stream()).toList(),
            changes.rollback(),
            changes.preparation().size(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    for (ManagedVolume volume : changes.reserved()) {
      log.accept(
          List.of(new LedgerEntry.VolumeChanged(context.at(), volume.name(), Optional.of(volume))));
    }
    long id = context.record().jobs().stream().mapToLong(Job::id).max().orElse(0) + 1;
    log.accept(
        List.of(
            new LedgerEntry.JobChanged(
                context.at(), JobUpdate.start(id, plan, "root", context.at()), "")));
  }
}
