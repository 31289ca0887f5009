package ha.model.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.Term;
import ha.model.backup.BackupStatus;
import ha.model.backup.RepositoryStatus;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.detection.Experience;
import ha.model.job.Job;
import ha.model.outage.OutageLog;
import ha.model.snapshot.FailureBan;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.Standing;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmOperation;
import ha.model.vm.VmOperation.JobLock;
import ha.model.vm.VmOperation.VmMigration;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The cluster state: the result of applying the entries of the replicated log in order. Immutable.
 * Nodes of one version that have applied the same entries have an equal state.
 *
 * @param position of the newest entry applied
 * @param term newest term that began, {@link Term#NONE} before the first
 * @param members of that term
 * @param revisions applied configurations, oldest first, the newest {@value #REVISIONS_KEPT} of
 *     them, fewer if they are long
 * @param attributes transient attributes by node, and {@link LastingAttributes} ones
 * @param fences newest last
 * @param history newest last
 * @param experience the recorded heartbeat gaps; empty until a gap was significant or the failure
 *     detection timeout was lowered
 * @param removals as of the newest revision
 * @param losses of nodes, newest last; only for reports
 * @param outageLog absent until the cluster records outages
 * @param legacyHistory whether the cluster is in format 4 or older; absent, which means true, in a
 *     state that an older version stored
 * @param console absent if there are no tokens and the web console is not enabled
 * @param jobs the active ones and the latest finished ones, oldest first
 * @param volumes those that jobs have created
 * @param operations on VMs, including those that wait for a lock
 * @param vms the typed VMs that jobs have created or converted
 * @param images the image library, by name
 * @param backups the results of backups and restore tests; see {@link BackupCoverage}
 * @param repository the results of the checks of the latest backup repository
 * @param vmPlacementSince the number of the revision, or 0, with which the cluster reached {@link
 *     PlacementMode#FORMAT}
 */
public record ClusterRecord(
    Position position,
    Term term,
    Optional<NodeName> leader,
    SortedMap<NodeName, Incarnation> members,
    SortedMap<NodeName, NodeFact> nodes,
    List<Revision> revisions,
    SortedMap<NodeName, SortedMap<String, String>> attributes,
    List<FailureFact> failures,
    List<TimeoutFact> timeouts,
    List<OverrideFact> overrides,
    List<FenceFact> fences,
    List<HistoryEvent> history,
    Optional<Experience> experience,
    List<Removal> removals,
    List<LedgerEntry.NodeLost> losses,
    Optional<OutageLog> outageLog,
    Optional<Boolean> legacyHistory,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ConsoleAccess> console,
    List<Job> jobs,
    List<ManagedVolume> volumes,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VmOperation> operations,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VmRecord> vms,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LibraryImage> images,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BackupStatus> backups,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<RepositoryStatus> repository,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> vmPlacementSince) {
  public static final int HISTORY_KEPT = 1000;
  static final int REVISIONS_KEPT = 50;

  public static final ClusterRecord EMPTY =
      new ClusterRecord(
          Position.START,
          Term.NONE,
          Optional.empty(),
          new TreeMap<>(),
          new TreeMap<>(),
          List.of(),
          new TreeMap<>(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          Optional.empty(),
          List.of(),
          List.of(),
          Optional.empty(),
          Optional.of(false),
          Optional.empty(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          Optional.empty(),
          Optional.empty());

  public ClusterRecord {
    members = FixedMap.copyOf(members);
    nodes = FixedMap.copyOf(nodes);
    revisions = List.copyOf(revisions);
    attributes = FixedMap.copyOf(attributes);
    failures = List.copyOf(failures);
    timeouts = List.copyOf(timeouts);
    overrides = List.copyOf(overrides);
    fences = List.copyOf(fences);
    history = List.copyOf(history);
    losses = List.copyOf(losses);
    removals = List.copyOf(removals);
    jobs = List.copyOf(jobs);
    volumes = List.copyOf(volumes);
    vms = List.copyOf(vms);
    images = List.copyOf(images);
    backups = List.copyOf(backups);
    operations = List.copyOf(operations);
  }

  /** The holder of the VM's lock: a migration that has started, or else the oldest job. */
  public Optional<VmOperation> operation(ResourceId vm) {
    return Stream.concat(
            operations.stream().filter(o -> o instanceof VmMigration m && m.holdsLock()),
            operations.stream().filter(o -> o instanceof JobLock))
        .filter(o -> o.resource().equals(vm))
        .findFirst();
  }

  /** Whether the job has requested a lock that another operation still holds. */
  public boolean waitsForLock(long job) {
    return operations.stream()
        .anyMatch(o ->
            o instanceof JobLock lock
                && lock.job() == job
                && !operation(lock.resource()).equals(Optional.of(o)));
  }

  public Optional<Job> job(long id) {
    return jobs.stream().filter(job -> job.id() == id).findFirst();
  }

  /** The job that is working on a volume. */
  public Optional<Job> activeJob(ResourceId volume) {
    return jobs.stream()
        .filter(job -> job.state().isActive() && job.plan().uses(volume))
        .findFirst();
  }

  public Optional<ManagedVolume> volume(ResourceId name) {
    return volumes.stream().filter(volume -> volume.name().equals(name)).findFirst();
  }

  public Optional<VmRecord> vm(ResourceId name) {
    return vms.stream().filter(vm -> vm.name().equals(name)).findFirst();
  }

  /**
   * The ID of a VM is that of its volume. Unlike its name, it never changes, and is never reused.
   */
  public Optional<VmRecord> vmWithId(String id) {
    return vms.stream().filter(vm -> vm.volumeId().equals(id)).findFirst();
  }

  /** Includes a removed image whose copies are not all deleted yet. */
  public Optional<LibraryImage> image(String name) {
    return images.stream().filter(image -> image.name().equals(name)).findFirst();
  }

  public ConsoleAccess consoleAccess() {
    return console.orElse(ConsoleAccess.NONE);
  }

  public OutageLog outages() {
    return outageLog.orElse(OutageLog.EMPTY);
  }

  /** The history, in which the events of older versions have a code too if programs need it. */
  public List<HistoryEvent> typedHistory() {
    return history.stream().map(LegacyText::typed).toList();
  }

  /** The newest loss of that incarnation of a node. */
  public Optional<LedgerEntry.NodeLost> loss(NodeName node, Incarnation incarnation) {
    return losses.reversed().stream()
        .filter(lost -> lost.node().equals(node) && lost.incarnation().equals(incarnation))
        .findFirst();
  }

  /** The active request to fence that incarnation of a node. */
  public Optional<OverrideFact> fenceRequest(NodeName node, Incarnation incarnation) {
    return override("fence/" + node)
        .filter(fact ->
            fact.override() instanceof OperatorOverride.FenceWanted wanted
                && wanted.life().equals(Optional.of(incarnation)));
  }

  /** The active configuration. */
  public Optional<Revision> revision() {
    return revisions.isEmpty() ? Optional.empty() : Optional.of(revisions.getLast());
  }

  /** Whether a fence of that incarnation is ordered and not yet confirmed. */
  public boolean isFenceOrdered(NodeName node, Incarnation incarnation) {
    return fences.stream()
        .anyMatch(f -> f.isFor(node, incarnation) && f.state() != FenceFact.State.CONFIRMED);
  }

  /** The state of {@code node}; {@link NodeFact#UNSEEN} if none is recorded. */
  public NodeFact node(NodeName node) {
    return nodes.getOrDefault(node, NodeFact.UNSEEN);
  }

  /** The active override with this key. */
  public Optional<OverrideFact> override(String key) {
    return overrides.stream().filter(o -> o.override().key().equals(key)).findFirst();
  }

  /** The nodes whose replica of the resource is marked as outdated, with the marks' epochs. */
  public SortedMap<NodeName, Long> outdatedReplicas(ResourceId resource) {
    SortedMap<NodeName, Long> epochs = new TreeMap<>();
    for (OverrideFact fact : overrides) {
      if (fact.override() instanceof OperatorOverride.ReplicaBehind mark
          && mark.resource().value().equals(resource.base())) {
        epochs.put(mark.node(), mark.epoch());
      }
    }
    return epochs;
  }

  /** Whether every replica of the resource may lack an acknowledged write. */
  public boolean hasLostWrites(ResourceId resource) {
    return overrides.stream()
        .anyMatch(fact ->
            fact.override() instanceof OperatorOverride.ReplicaBehind mark
                && mark.resource().equals(resource)
                && mark.writesLost().isPresent());
  }

  /** The recorded failure of that operation on the node. */
  public Optional<FailureFact> failure(
      ResourceId resource, NodeName node, String operation, Duration interval) {
    return failures.stream().filter(f -> f.isOf(resource, node, operation, interval)).findFirst();
  }

  /** The failure as the policy engine sees it. */
  public FailureCount count(FailureFact f) {
    NodeFact node = node(f.node());
    Optional<FailureBan> ban =
        f.fenced()
            .map(life ->
                node.incarnation().equals(life) && node.standing() != Standing.FENCED
                    ? FailureBan.FENCE_PENDING
                    : FailureBan.FENCED)
            .or(() -> f.isCrashLoop() ? Optional.of(FailureBan.CRASH_LOOP) : Optional.empty());
    return new FailureCount(
        f.resource(), f.operation(), f.interval(), f.count(), f.last(), f.retryAt(), ban);
  }

  /** The state after {@code entry}, which is at {@code at} in the log. Accepts any entry. */
  public ClusterRecord apply(Position at, LedgerEntry entry) {
    return new RecordUpdate(this).apply(at, EntryLimits.FIELDS.clamp(entry));
  }

  /**
   * The failure count and the last failure of an operation on a node.
   *
   * @param retryAt when the resource may be retried on the node; absent if that needs a cleanup
   * @param streak failures in quick succession up to the last; absent if they are not limited
   * @param fenced the incarnation of the node that had to be fenced because of this failure
   */
  public record FailureFact(
      ResourceId resource,
      NodeName node,
      String operation,
      Duration interval,
      Score count,
      Instant last,
      int exitCode,
      String exitReason,
      Optional<Instant> retryAt,
      Optional<Integer> streak,
      Optional<Incarnation> fenced) {
    public boolean isCrashLoop() {
      return streak.orElse(0) >= FailureBan.CRASH_LOOP_FAILURES;
    }

    boolean isOf(ResourceId resource, NodeName node, String operation, Duration interval) {
      return this.resource.equals(resource)
          && this.node.equals(node)
          && this.operation.equals(operation)
          && this.interval.equals(interval);
    }
  }

  /** How often a resource's monitor timed out on a node without that being a failure. */
  public record TimeoutFact(
      ResourceId resource, NodeName node, int count, Instant last, String reason) {}

  /** An active override with its time, author and reason. */
  public record OverrideFact(
      OperatorOverride override,
      Instant since,
      String author,
      String reason,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> job) {
    /** An override that no job has set. */
    public OverrideFact(OperatorOverride override, Instant since, String author, String reason) {
      this(override, since, author, reason, Optional.empty());
    }

    /** Whether this requests a fence only to test the fencing. */
    public boolean requestsFenceTest() {
      return override instanceof OperatorOverride.FenceWanted wanted
          && wanted.test().orElseGet(() -> LegacyText.isFenceTest(reason));
    }
  }

  /**
   * One fencing, from order to confirmation.
   *
   * @param by the device or user that caused the latest state change
   * @param requestedBy absent if the cluster decided on the fence itself
   * @param poweredOff see {@link LedgerEntry.FenceConfirmed}
   */
  public record FenceFact(
      NodeName node,
      Incarnation incarnation,
      String reason,
      Instant orderedAt,
      State state,
      Instant changedAt,
      String by,
      String detail,
      int attempts,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> requestedBy,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> poweredOff) {
    /** See {@link LegacyText#ALREADY_OFF}. */
    public static final String OFF_BEFORE = LegacyText.ALREADY_OFF;

    /** See {@link LegacyText#POWERED_OFF}. */
    public static final String SWITCHED = LegacyText.POWERED_OFF;

    boolean isFor(NodeName node, Incarnation incarnation) {
      return this.node.equals(node) && this.incarnation.equals(incarnation);
    }

    /** Whether the node was already off, and a device or an administrator only confirmed that. */
    public boolean wasOffBefore() {
      return isConfirmedByPerson() || confirmedPowerOff().equals(Optional.of(false));
    }

    public boolean isConfirmedByPerson() {
      return state == State.CONFIRMED && by.contains("@"); // Device names never contain "@".
    }

    /** Whether the node is known to have had power until it was fenced. */
    public boolean hadPower() {
      return confirmedPowerOff().orElse(false);
    }

    private Optional<Boolean> confirmedPowerOff() {
      return poweredOff
          .or(() -> LegacyText.poweredOff(detail))
          .filter(_ -> state == State.CONFIRMED);
    }

    /** The progress of a fence. */
    public enum State {
      ORDERED,
      FAILED,
      CONFIRMED
    }
  }

  /** Whether the whole cluster is in maintenance mode, by an override or by the configuration. */
  public boolean inMaintenance(Definitions definitions) {
    return override("maintenance").isPresent()
        || AttributeSet.says(definitions.clusterOptions(), OptionNames.Cluster.MAINTENANCE, "true");
  }

  /** The override that puts only this node in maintenance mode. */
  public Optional<OverrideFact> maintenance(NodeName node) {
    return override(OperatorOverride.NodeMaintenance.key(node));
  }

  public Stream<Job> activeJobs() {
    return jobs.stream().filter(job -> job.state().isActive());
  }
}
