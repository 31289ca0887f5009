package ha.vm.job;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.jobs.JobContext;
import ha.jobs.LeaderHandlers;
import ha.jobs.LeaderStep;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.job.VmTarget;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.storage.job.VolumeResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps for a VM that read or change only the cluster state. */
public final class VmLeaderSteps {
  public static final LeaderHandlers<VmLeaderSteps> HANDLERS =
      new LeaderHandlers<VmLeaderSteps>(VmLeaderSteps::new)
          .on(JobAction.ADD_VM, s -> s.addInline(s.job.plan().volumes().getFirst()))
          .on(JobAction.RECORD_VM, VmLeaderSteps::record)
          .on(JobAction.FORGET_VM_DISK, VmLeaderSteps::forgetDisk)
          .on(JobAction.STOP_VM, s -> s.step.stop(s.name))
          .when(JobAction.START_VM, s -> s.step.isStopped(s.name), s -> s.step.liftOwnOverrides())
          .when(JobAction.REMOVE_VM, s -> s.step.isStopped(s.name), VmLeaderSteps::remove)
          .until(JobAction.WAIT_UNTIL_VM_STARTED, VmLeaderSteps::isStarted);

  private final JobContext context;
  private final Job job;
  private final ResourceId name;
  private final LeaderStep step;
  private final VmEntry entry;

  private VmLeaderSteps(LeaderStep step) {
    context = step.context();
    job = step.job();
    name = job.plan().vmName().orElseThrow();
    this.step = step;
    entry = new VmEntry(context, name);
  }

  /** For a job that was planned before format 7. */
  private List<LedgerEntry> addInline(ManagedVolume volume) throws Refusal {
    new VolumeResources(context, volume).requireNoUsers();
    VmResource.requireFreeName(context, name);
    List<LedgerEntry> entries = new ArrayList<>(initialRole());
    entries.addAll(
        step.configure(
            new VmResource(job.plan().vm().orElseThrow(), volume).addedTo(context.yaml())));
    return entries;
  }

  private List<LedgerEntry> record() throws Refusal {
    VmRecord vm = target().record().orElseThrow();
    List<LedgerEntry> entries = new ArrayList<>();
    if (job.plan().kind() == JobKind.CONVERT_VM && context.record().volume(vm.volume()).isEmpty()) {
      // The files are recorded with their VM, so that a failed job leaves no record that could
      // delete them.
      entries.add(context.recorded(job.plan().volumes().getFirst()));
    }
    ManagedVolume current =
        context.record().volume(vm.volume()).orElse(job.plan().volumes().getFirst());
    ManagedVolume volume = current.withSeed(target().seed().or(current::seed));
    if (job.plan().kind() == JobKind.CREATE_VM) {
      new VolumeResources(context, volume).requireNoUsersExcept(List.of(name));
      ManagedVolume ready = volume.withComplete(true);
      entries.add(context.recorded(ready));
      entries.addAll(context.defines(name) ? List.of() : initialRole());
      if (job.plan().vm().orElseThrow().start()) {
        new NewVmPlacement(context, vm, volume.nodes()).move(job).ifPresent(entries::add);
      }
    } else if (!volume.equals(current)) {
      entries.add(context.recorded(volume));
    }
    boolean converts = job.plan().kind() == JobKind.CONVERT_VM;
    if (converts && !isStillConvertible(vm)) {
      throw LeaderStep.failure("the definition of the VM has changed since the job started");
    }
    entries.addAll(
        new VmNames(context)
            .store(
                vm, step.configure(converts ? entry.converted(vm.spec()) : entry.with(vm.spec()))));
    return entries;
  }

  /** The leader cannot read a handwritten definition again. */
  private boolean isStillConvertible(VmRecord vm) throws Refusal {
    return entry.isGenerated()
        ? entry.conversion().equals(vm)
        : !context.record().revision().orElseThrow().at().isAfter(job.started());
  }

  /** An earlier VM with this name may have been stopped before it was removed. */
  private List<LedgerEntry> initialRole() {
    return job.plan().vm().orElseThrow().start()
        ? step.forgetStop(name)
        : List.of(
            new LedgerEntry.OverrideSet(
                context.at(), LeaderStep.stopOf(name), job.author(), job.label()));
  }

  private List<LedgerEntry> forgetDisk() {
    return List.of(
        recorded(
            target().record().orElseThrow().withoutDisk(target().deletedDisk().orElseThrow())));
  }

  /** The record stays with the volume, because it has the names and addresses of the disks. */
  private List<LedgerEntry> remove() throws Refusal {
    List<LedgerEntry> entries = new ArrayList<>(step.configure(entry.removed()));
    entries.addAll(step.forgetStop(name));
    return entries;
  }

  /** A job that ends early leaves no new disk without a name. */
  public static List<LedgerEntry> keepNewDisks(LeaderStep end) {
    ClusterRecord record = end.context().record();
    VmRecord planned = end.job().plan().target().flatMap(VmTarget::record).orElse(null);
    VmRecord old = planned == null ? null : record.vmWithId(planned.volumeId()).orElse(null);
    if (planned == null || old == null || end.job().state() == JobState.DONE) {
      return List.of();
    }
    List<VmDevice> joined =
        planned.stored().stream()
            .filter(disk -> old.stored(disk.name()).isEmpty())
            .filter(disk ->
                record
                    .volume(old.volume())
                    .filter(volume -> volume.isAt(disk.source()))
                    .isPresent())
            .map(VmDevice::asDetached)
            .toList();
    VmRecord next =
        old.with(old.spec(), Stream.concat(old.devices().stream(), joined.stream()).toList());
    return joined.isEmpty() ? List.of() : List.of(new VmLeaderSteps(end).recorded(next));
  }

  private boolean isStarted() throws Refusal {
    if (context.states(name).contains(State.STARTED)) {
      return true;
    }

    step.requireNodeToTry(name);
    if (context.isStopRequested(name) || step.hasGivenUp()) {
      throw LeaderStep.failure(
          "the VM exists, but the cluster has not started it; run: hactl explain " + name);
    }
    return false;
  }

  private LedgerEntry recorded(VmRecord vm) {
    return new LedgerEntry.VmChanged(context.at(), vm.name(), Optional.of(vm));
  }

  private VmTarget target() {
    return job.plan().target().orElseThrow();
  }
}
