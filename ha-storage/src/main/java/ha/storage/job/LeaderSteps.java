package ha.storage.job;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.api.job.VolumeError;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.vm.PlannedVm;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps that read or change only the cluster state. */
record LeaderSteps(JobContext context, Job job, ManagedVolume volume) {
  /** The cluster is briefly idle between the start of the replicas and the promotion. */
  private static final Duration MAX_IDLE = Duration.ofMinutes(1);

  /** The step's log entries; empty if it has to wait. */
  Optional<List<LedgerEntry>> run(JobAction action) throws Refusal {
    return switch (action) {
      case ADD_RESOURCES ->
          Optional.of(configured(new VolumeResources(context, volume).added(), true));
      case ADD_VM -> Optional.of(vmAdded(job.plan().vm().orElseThrow()));
      case WAIT_UNTIL_VM_STARTED ->
          isStarted(job.plan().vm().orElseThrow()) ? Optional.of(List.of()) : Optional.empty();
      case RESTART_RESOURCES -> Optional.of(stopRequestsLifted());
      case STOP_RESOURCES -> Optional.of(stopRequests());
      case REMOVE_RESOURCES -> isStopped() ? Optional.of(removal()) : Optional.empty();
      case WAIT_UNTIL_STARTED -> isStarted() ? Optional.of(List.of()) : Optional.empty();
      case RECORD -> Optional.of(List.of(recorded(volume.with(verifyState()))));
      case RECORD_VERIFICATION -> Optional.of(List.of(verified()));
      case CLEAR_FAILURES -> Optional.of(failuresCleared());
      case FORGET ->
          Optional.of(
              List.of(
                  new LedgerEntry.VolumeChanged(context.at(), volume.name(), Optional.empty())));
      case JobAction other -> throw failure(other + " is not a step for the leader");
    };
  }

  private List<LedgerEntry> vmAdded(PlannedVm vm) throws Refusal {
    new VolumeResources(context, volume).requireNoUsers();
    String yaml = new VmResource(context, vm, volume).addedTo(context.yaml());
    List<LedgerEntry> entries =
        new ArrayList<>(context.configuration().entries(yaml, job.author(), reason()));
    var stop = new OperatorOverride.TargetRole(vm.name(), Role.STOPPED, Optional.empty());
    if (!vm.start()) {
      entries.addFirst(new LedgerEntry.OverrideSet(context.at(), stop, job.author(), reason()));
    } else if (context.record().override(stop.key()).isPresent()) {
      // An earlier VM with this name was stopped before it was removed.
      entries.add(new LedgerEntry.OverrideLifted(context.at(), stop.key(), job.author(), reason()));
    }
    return entries;
  }

  private boolean isStarted(PlannedVm vm) throws Refusal {
    boolean started = context.states(vm.name()).contains(State.STARTED);
    if (!started && hasGivenUp()) {
      throw failure(
          "the VM was created, but the cluster has not started it; run: hactl explain "
              + vm.name());
    }
    return started;
  }

  private boolean hasGivenUp() {
    return context.settled() && job.changed().plus(MAX_IDLE).isBefore(context.at());
  }

  private List<LedgerEntry> configured(String yaml, boolean complete) throws Refusal {
    List<LedgerEntry> entries = new ArrayList<>();
    if (!yaml.equals(context.yaml())) {
      entries.addAll(context.configuration().entries(yaml, job.author(), reason()));
    }
    entries.add(recorded(volume.withComplete(complete)));
    return entries;
  }

  /**
   * Removed resources are stopped in no particular order, because their constraints are gone. That
   * would fail, and get the nodes fenced. So they are stopped while they are still configured.
   */
  private List<LedgerEntry> stopRequests() throws Refusal {
    var _ = new VolumeResources(context, volume).removed(); // Refuses if the volume has a new user.
    return stops().stream()
        .filter(stop ->
            context
                .record()
                .override(stop.key())
                .filter(fact -> fact.override().equals(stop))
                .isEmpty())
        .<LedgerEntry>map(
            stop -> new LedgerEntry.OverrideSet(context.at(), stop, job.author(), reason()))
        .toList();
  }

  /** What an administrator had stopped before the job stays stopped. */
  private List<LedgerEntry> stopRequestsLifted() {
    return context.record().overrides().stream()
        .filter(fact -> fact.reason().equals(reason()))
        .<LedgerEntry>map(fact ->
            new LedgerEntry.OverrideLifted(
                context.at(), fact.override().key(), job.author(), reason()))
        .toList();
  }

  private List<LedgerEntry> removal() throws Refusal {
    List<LedgerEntry> entries = configured(new VolumeResources(context, volume).removed(), false);
    stops()
        .forEach(stop ->
            entries.add(
                new LedgerEntry.OverrideLifted(context.at(), stop.key(), job.author(), reason())));
    return entries;
  }

  private List<OperatorOverride.TargetRole> stops() {
    return context.definitions().resources().values().stream()
        .filter(top ->
            top.primitives().stream().anyMatch(part -> volume.resources().contains(part.id())))
        .map(top -> new OperatorOverride.TargetRole(top.id(), Role.STOPPED, Optional.empty()))
        .toList();
  }

  private boolean isStarted() throws Refusal {
    long promoted = context.states(volume.name()).stream().filter(State.PROMOTED::equals).count();
    long mounted =
        context.states(volume.mountResource()).stream().filter(State.STARTED::equals).count();
    long online =
        volume.nodes().stream()
            .filter(node -> context.members().contains(node) && !context.isOnStandby(node))
            .count();
    long wanted = volume.hasClusterFileSystem() ? Math.max(1, online) : 1;
    if (promoted >= wanted && (volume.fileSystem().isEmpty() || mounted >= wanted)) {
      return true;
    }
    if (hasGivenUp()) {
      ResourceId missing = promoted < wanted ? volume.name() : volume.mountResource();
      throw failure(
          "the volume was created, but the cluster has not started it; run: hactl explain "
              + missing);
    }
    return false;
  }

  private boolean isStopped() {
    return volume.resources().stream()
        .flatMap(id -> context.states(id).stream())
        .allMatch(State.STOPPED::equals);
  }

  /** The schedule may have changed since the job was planned. */
  private VerifyState verifyState() {
    return context
        .record()
        .volume(volume.name())
        .map(ManagedVolume::verify)
        .orElse(VerifyState.NONE);
  }

  private LedgerEntry verified() {
    Optional<VerifyState.VerifyResult> result =
        job.result()
            .differentBytes()
            .map(bytes -> new VerifyState.VerifyResult(context.at(), bytes));
    return recorded(volume.with(new VerifyState(verifyState().schedule(), result)));
  }

  private List<LedgerEntry> failuresCleared() {
    Optional<NodeName> node = job.plan().replaced().map(ManagedVolume.Backing::node);
    return List.of(
        new LedgerEntry.FailuresCleared(context.at(), volume.name(), node, job.author(), reason()));
  }

  private LedgerEntry recorded(ManagedVolume next) {
    return new LedgerEntry.VolumeChanged(context.at(), next.name(), Optional.of(next));
  }

  private String reason() {
    return "job " + job.id() + " (" + job.plan().title() + ")";
  }

  private static Refusal failure(String cause) {
    return new Refusal(ApiError.Kind.REFUSED, VolumeError.VOLUME_NOT_READY, cause);
  }
}
