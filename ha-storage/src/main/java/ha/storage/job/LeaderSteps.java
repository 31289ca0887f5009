package ha.storage.job;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.api.job.VolumeError;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.ResourceDefinition;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.RepositoryQueue;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The steps that read or change only the cluster state. */
record LeaderSteps(JobContext context, Job job) {
  /** The cluster is briefly idle between the start of the replicas and the promotion. */
  private static final Duration MAX_IDLE = Duration.ofMinutes(1);

  private static final Duration MAX_RESTART = Duration.ofMinutes(10);

  /** The step's log entries; empty if it has to wait. */
  Optional<List<LedgerEntry>> run(JobAction action) throws Refusal {
    return switch (action) {
      case ADD_RESOURCES ->
          Optional.of(configured(new VolumeResources(context, volume()).added(), true));
      case ADD_VM -> Optional.of(vm().addInline(volume()));
      case RECORD_VM -> Optional.of(vm().record());
      case FORGET_VM_DISK -> Optional.of(vm().forgetDisk());
      case STOP_VM -> Optional.of(vm().stop());
      case START_VM -> vm().isStopped() ? Optional.of(log().liftOwnOverrides()) : Optional.empty();
      case REMOVE_VM -> vm().isStopped() ? Optional.of(vm().remove()) : Optional.empty();
      case WAIT_UNTIL_VM_STARTED -> vm().isStarted() ? Optional.of(List.of()) : Optional.empty();
      case LOCK_VM, UNLOCK_VM, RECORD_SNAPSHOT, FORGET_SNAPSHOT ->
          Optional.of(new SnapshotRecords(context, job).entries(action));
      case STOP_USER -> Optional.of(new OverwriteRecords(context, job).stopUser());
      case BEGIN_OVERWRITE -> new OverwriteRecords(context, job).begin();
      case END_OVERWRITE -> Optional.of(new OverwriteRecords(context, job).end());
      case WAIT_FOR_REPOSITORY ->
          new RepositoryQueue(context.record().jobs()).blocker(job).isPresent()
              ? Optional.empty()
              : Optional.of(List.of());
      case RECORD_IMAGE -> Optional.of(List.of(imageChanged()));
      case RECORD_DISK -> Optional.of(DiskRecords.entries(context, job));
      case RESTART_RESOURCES -> Optional.of(log().liftOwnOverrides());
      case STOP_RESOURCES -> Optional.of(stopRequests());
      case REMOVE_RESOURCES -> isStopped() ? Optional.of(removal()) : Optional.empty();
      case WAIT_UNTIL_STARTED -> isStarted() ? Optional.of(List.of()) : Optional.empty();
      case RECORD -> Optional.of(List.of(recorded(volume().with(verifyState()))));
      case RECORD_VERIFICATION -> Optional.of(List.of(verified()));
      case CLEAR_FAILURES -> Optional.of(failuresCleared());
      case DROP_REPLICA ->
          mayBeStarting()
              ? Optional.empty()
              : Optional.of(new ReplicaRecords(context).drop(job, volume()));
      case ADD_REPLICA ->
          Optional.of(new ReplicaRecords(context).add(job, volume().with(verifyState())));
      case FORGET -> Optional.of(forgotten());
      case JobAction other -> throw failure(other + " is not a step for the leader");
    };
  }

  private LedgerEntry imageChanged() {
    return LedgerEntry.ImageChanged.to(
        context.at(), new ImageLibrary(context.definitions(), context.record()).after(job));
  }

  private List<LedgerEntry> forgotten() {
    List<LedgerEntry> entries =
        new ArrayList<>(log().forgetVms(vm -> vm.volume().equals(volume().name())));
    entries.add(new LedgerEntry.VolumeChanged(context.at(), volume().name(), Optional.empty()));
    return entries;
  }

  /** Ends the wait as soon as the start has failed on every node that could run the resource. */
  void requireNodeToTry(ResourceId resource) throws Refusal {
    Map<NodeName, String> causes = new TreeMap<>();
    for (ClusterRecord.FailureFact failure : context.record().failures()) {
      if (failure.resource().base().equals(resource.value())
          && failure.operation().equals("start")
          && !failure.last().isBefore(job.started())) {
        causes.put(failure.node(), "on " + failure.node() + ": " + failure.exitReason());
      }
    }
    boolean exhausted =
        context.members().stream()
            .filter(node ->
                !context.isOnStandby(node)
                    && job.plan().volumes().stream().allMatch(one -> one.on(node).isPresent()))
            .allMatch(causes::containsKey);
    if (exhausted && !causes.isEmpty()) {
      throw failure(
          resource + " exists, but failed to start " + String.join("; ", causes.values()));
    }
  }

  /** After a reboot, the job continues before the cluster has promoted the volume again. */
  private boolean mayBeStarting() {
    return job.plan().kind() != JobPlan.JobKind.REMOVE
        && !context.states(volume().name()).contains(State.PROMOTED)
        && job.changed().plus(MAX_RESTART).isAfter(context.at());
  }

  boolean hasGivenUp() {
    return context.settled() && job.changed().plus(MAX_IDLE).isBefore(context.at());
  }

  private List<LedgerEntry> configured(String yaml, boolean complete) throws Refusal {
    List<LedgerEntry> entries = new ArrayList<>(log().configure(yaml));
    // The plan of a removal omits the replica on a node that is off.
    ManagedVolume current =
        complete ? volume() : context.record().volume(volume().name()).orElse(volume());
    entries.add(recorded(current.withComplete(complete)));
    return entries;
  }

  /**
   * Removed resources are stopped in no particular order, because their constraints are gone. That
   * would fail, and get the nodes fenced. So they are stopped while they are still configured.
   */
  private List<LedgerEntry> stopRequests() throws Refusal {
    var _ =
        new VolumeResources(context, volume()).removed(); // Refuses if the volume has a new user.
    return resources().stream().flatMap(id -> log().stop(id).stream()).toList();
  }

  private List<LedgerEntry> removal() throws Refusal {
    List<LedgerEntry> entries = configured(new VolumeResources(context, volume()).removed(), false);
    resources().forEach(id -> entries.addAll(log().forgetStop(id)));
    return entries;
  }

  private List<ResourceId> resources() {
    return context.definitions().resources().values().stream()
        .filter(top ->
            top.primitives().stream().anyMatch(part -> volume().resources().contains(part.id())))
        .map(ResourceDefinition::id)
        .toList();
  }

  private boolean isStarted() throws Refusal {
    long promoted = context.states(volume().name()).stream().filter(State.PROMOTED::equals).count();
    long mounted =
        context.states(volume().mountResource()).stream().filter(State.STARTED::equals).count();
    long online =
        volume().nodes().stream()
            .filter(node -> context.members().contains(node) && !context.isOnStandby(node))
            .count();
    long wanted = volume().hasClusterFileSystem() ? Math.max(1, online) : 1;
    if (promoted >= wanted && (volume().fileSystem().isEmpty() || mounted >= wanted)) {
      return true;
    }
    ResourceId missing = promoted < wanted ? volume().name() : volume().mountResource();
    requireNodeToTry(missing);
    if (hasGivenUp()) {
      throw failure(
          "the volume was created, but the cluster has not started it; run: hactl explain "
              + missing);
    }
    return false;
  }

  /** For a resource whose stop the job has requested. */
  boolean isStopped(ResourceId name) throws Refusal {
    if (!context.isStopRequested(name)) {
      throw LeaderSteps.failure("another command has started " + name + " again");
    }
    // A lost node, or one that has not reported to a new leader yet, may still run it.
    boolean known =
        context.settled()
            || context.definitions().nodes().keySet().stream()
                .allMatch(node -> context.members().contains(node) || context.off().contains(node));
    boolean stopped = known && context.states(name).stream().allMatch(State.STOPPED::equals);
    if (!stopped && hasGivenUp()) {
      throw LeaderSteps.failure(
          "the cluster has not stopped " + name + "; run: hactl explain " + name);
    }
    return stopped;
  }

  private boolean isStopped() {
    return volume().resources().stream()
        .flatMap(id -> context.states(id).stream())
        .allMatch(State.STOPPED::equals);
  }

  /** The schedule may have changed since the job was planned. */
  private VerifyState verifyState() {
    return context
        .record()
        .volume(volume().name())
        .map(ManagedVolume::verify)
        .orElse(VerifyState.NONE);
  }

  private LedgerEntry verified() {
    Optional<VerifyState.VerifyResult> result =
        job.result()
            .differentBytes()
            .map(bytes -> new VerifyState.VerifyResult(context.at(), bytes));
    return recorded(volume().with(new VerifyState(verifyState().schedule(), result)));
  }

  private List<LedgerEntry> failuresCleared() {
    Optional<NodeName> node = job.plan().replaced().map(ManagedVolume.Backing::node);
    return List.of(
        new LedgerEntry.FailuresCleared(
            context.at(), volume().name(), node, job.author(), log().reason()));
  }

  private LedgerEntry recorded(ManagedVolume next) {
    return new LedgerEntry.VolumeChanged(context.at(), next.name(), Optional.of(next));
  }

  private ManagedVolume volume() {
    return job.plan().volume(job.step().orElseThrow());
  }

  private VmLeaderSteps vm() {
    return new VmLeaderSteps(context, job);
  }

  private JobEntries log() {
    return new JobEntries(context, job);
  }

  static Refusal failure(String cause) {
    return new Refusal(ApiError.Kind.REFUSED, VolumeError.VOLUME_NOT_READY, cause);
  }
}
