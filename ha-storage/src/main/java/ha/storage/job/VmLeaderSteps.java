package ha.storage.job;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.VmTarget;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps for a VM that read or change only the cluster state. */
final class VmLeaderSteps {
  private final JobContext context;
  private final Job job;
  private final ResourceId name;
  private final JobEntries log;
  private final VmEntry entry;

  VmLeaderSteps(JobContext context, Job job) {
    this.context = context;
    this.job = job;
    name = job.plan().vmName().orElseThrow();
    log = new JobEntries(context, job);
    entry = new VmEntry(context, name);
  }

  List<LedgerEntry> stop() {
    return log.stop(name);
  }

  /** For a job that was planned before format 7. */
  List<LedgerEntry> addInline(ManagedVolume volume) throws Refusal {
    new VolumeResources(context, volume).requireNoUsers();
    List<LedgerEntry> entries = new ArrayList<>(initialRole());
    entries.addAll(
        log.configure(
            new VmResource(context, job.plan().vm().orElseThrow(), volume)
                .addedTo(context.yaml())));
    return entries;
  }

  /** The record precedes the configuration, because a VM without a record would be stopped. */
  List<LedgerEntry> record() throws Refusal {
    VmRecord vm = target().record().orElseThrow();
    List<LedgerEntry> entries =
        new ArrayList<>(
            log.forgetVms(old -> old.volumeId().equals(vm.volumeId()) && !old.name().equals(name)));
    if (job.plan().kind() == JobKind.CREATE_VM) {
      ManagedVolume volume = context.record().volume(vm.volume()).orElseThrow();
      new VolumeResources(context, volume).requireNoUsersExcept(List.of(name));
      ManagedVolume ready = volume.withComplete(true);
      entries.add(new LedgerEntry.VolumeChanged(context.at(), volume.name(), Optional.of(ready)));
      entries.addAll(context.defines(name) ? List.of() : initialRole());
    }
    boolean converts = job.plan().kind() == JobKind.CONVERT_VM;
    if (converts && !entry.conversion().equals(vm)) {
      throw LeaderSteps.failure("the definition of the VM has changed since the job started");
    }
    entries.add(recorded(vm));
    entries.addAll(log.configure(converts ? entry.converted(vm.spec()) : entry.with(vm.spec())));
    return entries;
  }

  /** An earlier VM with this name may have been stopped before it was removed. */
  private List<LedgerEntry> initialRole() {
    return job.plan().vm().orElseThrow().start()
        ? log.forgetStop(name)
        : List.of(
            new LedgerEntry.OverrideSet(
                context.at(), JobEntries.stopOf(name), job.author(), log.reason()));
  }

  List<LedgerEntry> forgetDisk() {
    return List.of(
        recorded(
            target().record().orElseThrow().withoutDisk(target().deletedDisk().orElseThrow())));
  }

  /** The record stays with the volume, because it has the names and addresses of the disks. */
  List<LedgerEntry> remove() throws Refusal {
    List<LedgerEntry> entries = new ArrayList<>(log.configure(entry.removed()));
    entries.addAll(log.forgetStop(name));
    return entries;
  }

  /** A job that ends early leaves neither the VM stopped nor a new disk without a name. */
  List<LedgerEntry> afterFailure() {
    List<LedgerEntry> entries = new ArrayList<>(log.liftOwnOverrides());
    VmRecord old = context.record().vm(name).orElse(null);
    if (old != null) {
      List<VmDevice> joined =
          target().record().stream()
              .flatMap(vm -> vm.stored().stream())
              .filter(disk -> old.stored(disk.name()).isEmpty())
              .filter(disk ->
                  context
                      .record()
                      .volume(old.volume())
                      .filter(volume -> volume.isAt(disk.source()))
                      .isPresent())
              .map(VmDevice::asDetached)
              .toList();
      if (!joined.isEmpty()) {
        entries.add(
            recorded(
                old.with(
                    old.spec(), Stream.concat(old.devices().stream(), joined.stream()).toList())));
      }
    }
    return entries;
  }

  boolean isStopped() throws Refusal {
    return new LeaderSteps(context, job).isStopped(name);
  }

  boolean isStarted() throws Refusal {
    if (context.states(name).contains(State.STARTED)) {
      return true;
    }
    LeaderSteps steps = new LeaderSteps(context, job);
    steps.requireNodeToTry(name);
    if (context.isStopRequested(name) || steps.hasGivenUp()) {
      throw LeaderSteps.failure(
          "the VM exists, but the cluster has not started it; run: hactl explain " + name);
    }
    return false;
  }

  private LedgerEntry recorded(VmRecord vm) {
    return new LedgerEntry.VmChanged(context.at(), name, Optional.of(vm));
  }

  private VmTarget target() {
    return job.plan().target().orElseThrow();
  }
}
