package ha.model.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject;
import ha.model.backup.RepositoryStatus;
import ha.model.detection.Experience;
import ha.model.job.Job;
import ha.model.message.Code;
import ha.model.message.Described;
import ha.model.outage.ServiceChange;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmOperation;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One change of the cluster state. {@code at} is the proposer's wall clock; {@code author} is who
 * requested the change ({@code user@node}, or {@code cluster}).
 */
public sealed interface LedgerEntry {
  /** The author of entries that no person asked for. */
  String CLUSTER = "cluster";

  Instant at();

  /** The first entry of a term. It names the leader and the members with their incarnations. */
  record TermBegan(Instant at, Term term, NodeName leader, SortedMap<NodeName, Incarnation> members)
      implements LedgerEntry {
    public TermBegan {
      members = FixedMap.copyOf(members);
    }
  }

  /**
   * A new configuration, as the YAML text that was applied.
   *
   * @param removals replaces the removals in the cluster state
   * @param newDefaults see {@link Revision#newDefaults}; absent if it is unchanged
   */
  record DefinitionsApplied(
      Instant at,
      String yaml,
      String author,
      String reason,
      List<Removal> removals,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> newDefaults)
      implements LedgerEntry {
    public DefinitionsApplied {
      removals = List.copyOf(removals);
    }

    public DefinitionsApplied(
        Instant at, String yaml, String author, String reason, List<Removal> removals) {
      this(at, yaml, author, reason, removals, Optional.empty());
    }

    /** An entry without removed resources that may still be active. */
    public DefinitionsApplied(Instant at, String yaml, String author, String reason) {
      this(at, yaml, author, reason, List.of());
    }

    public DefinitionsApplied withNewDefaults(boolean active) {
      return new DefinitionsApplied(at, yaml, author, reason, removals, Optional.of(active));
    }
  }

  /**
   * A node has shut down cleanly. Only the resources in {@link NodeKeeps} still run there. With
   * {@link Incarnation#UNKNOWN}, the node was added to a running cluster, and cannot run any of its
   * resources before it joins.
   */
  record NodeLeft(Instant at, NodeName node, Incarnation incarnation) implements LedgerEntry {}

  /**
   * These unmanaged resources keep running on a node that is about to leave.
   *
   * @param secondaries the volumes among them whose replica is Secondary
   */
  record NodeKeeps(
      Instant at,
      NodeName node,
      Incarnation incarnation,
      SortedSet<ResourceId> resources,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<ResourceId>> secondaries)
      implements LedgerEntry {
    public NodeKeeps {
      resources = Collections.unmodifiableSortedSet(new TreeSet<>(resources));
      secondaries = secondaries.map(List::copyOf);
    }

    public NodeKeeps(
        Instant at, NodeName node, Incarnation incarnation, SortedSet<ResourceId> resources) {
      this(at, node, incarnation, resources, Optional.empty());
    }
  }

  /**
   * Two servers stop or resume relying on their witness or fence disk.
   *
   * @param reason empty if the entry only repeats the previous one
   */
  record TieBreakerChanged(Instant at, boolean suspended, String reason) implements LedgerEntry {}

  /** In format 8, this suspends the witness until the peer rejoins or the incarnation ends. */
  record SurvivorRecorded(Instant at, NodeName node, Incarnation incarnation, NodeName peer)
      implements LedgerEntry {}

  /** The watchdog timeout of an incarnation; empty without a watchdog. See {@link NodeFact}. */
  record NodeWatched(
      Instant at, NodeName node, Incarnation incarnation, Optional<Duration> resetWithin)
      implements LedgerEntry {}

  /**
   * A node is gone without a clean shutdown.
   *
   * @param how a human-readable reason
   * @param loss absent in entries of older versions
   * @param secondaries the volumes whose Primary need not wait for the fence of this node
   */
  record NodeLost(
      Instant at,
      NodeName node,
      Incarnation incarnation,
      String how,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<NodeLoss> loss,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<ResourceId>> secondaries)
      implements LedgerEntry {
    /** An older daemon would promote its replica after a restart of the witness. */
    public static final int SECONDARIES_FORMAT = 11;

    public NodeLost(Instant at, NodeName node, Incarnation incarnation, String how) {
      this(at, node, incarnation, how, Optional.empty());
    }

    public NodeLost(
        Instant at, NodeName node, Incarnation incarnation, String how, Optional<NodeLoss> loss) {
      this(at, node, incarnation, how, loss, Optional.empty());
    }

    public NodeLost withSecondaries(List<ResourceId> volumes) {
      return new NodeLost(at, node, incarnation, how, loss, Optional.of(List.copyOf(volumes)));
    }

    /** The best estimate of when the node stopped working. */
    public Instant began() {
      return loss.map(NodeLoss::began).orElse(at);
    }

    /** When the node was declared lost. */
    public Instant detected() {
      return loss.map(NodeLoss::detected).orElse(at);
    }

    /** The attempts to fence the node that failed before this entry was recorded. */
    public List<NodeLoss.FailedFence> failedFences() {
      return loss.map(NodeLoss::failedFences).orElse(List.of());
    }
  }

  /** Fencing of a node was ordered. */
  record FenceOrdered(Instant at, NodeName node, Incarnation incarnation, String reason)
      implements LedgerEntry {}

  /**
   * A device or a person has confirmed that this incarnation of a node is off.
   *
   * @param poweredOff true if the device cut the power, false if the node was off already; absent
   *     for other confirmations and in entries of older versions
   */
  record FenceConfirmed(
      Instant at,
      NodeName node,
      Incarnation incarnation,
      String device,
      String author,
      String how,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> poweredOff)
      implements LedgerEntry {
    public FenceConfirmed(
        Instant at,
        NodeName node,
        Incarnation incarnation,
        String device,
        String author,
        String how) {
      this(at, node, incarnation, device, author, how, Optional.empty());
    }
  }

  /** An attempt to fence failed. */
  record FenceFailed(
      Instant at, NodeName node, Incarnation incarnation, String device, String cause)
      implements LedgerEntry {}

  /** Sets or (absent value) removes an attribute of a node; see {@link LastingAttributes}. */
  record AttributeChanged(
      Instant at, NodeName node, String attribute, Optional<String> value, String author)
      implements LedgerEntry {
    /**
     * The author of a value that the node itself has reported. Leaders up to 1.1.0 never use it.
     */
    public static final String OWN_AGENT = "own agent";
  }

  /**
   * One more failure of an operation.
   *
   * @param retryAt when the resource may be retried on the node; absent if that needs a cleanup
   * @param streak failures in quick succession, including this one; absent if they are not limited
   */
  record OperationFailed(
      Instant at,
      ResourceId resource,
      NodeName node,
      String operation,
      Duration interval,
      int exitCode,
      String exitReason,
      boolean fatal,
      Optional<Instant> retryAt,
      Optional<Integer> streak)
      implements LedgerEntry {}

  /**
   * A failure requires fencing that incarnation of the node. It stays in the record until a cleanup
   * or the removal of the resource.
   */
  record FailureCausedFence(
      Instant at,
      ResourceId resource,
      NodeName node,
      Incarnation incarnation,
      String operation,
      Duration interval,
      int exitCode,
      String exitReason)
      implements LedgerEntry {}

  /**
   * A monitor timed out and was retried. This is not a failure yet; see {@code timeouts-allowed}.
   *
   * @param reason the agent's message and the node's load
   */
  record MonitorTimedOut(Instant at, ResourceId resource, NodeName node, String reason)
      implements LedgerEntry {}

  /** Failures were cleared by {@code cleanup}, by a successful retry, or by expiry. */
  record FailuresCleared(
      Instant at, ResourceId resource, Optional<NodeName> node, String author, String reason)
      implements LedgerEntry {
    /** Whether the cluster itself cleared them, and not a person. */
    public boolean automatic() {
      return author.equals(CLUSTER);
    }

    /** Whether this clears the failures of that resource or instance on that node. */
    public boolean concerns(ResourceId failed, NodeName on) {
      boolean same = failed.equals(resource) || failed.base().equals(resource.value());
      return same && node.map(on::equals).orElse(true);
    }
  }

  /**
   * An override takes precedence over the configuration until it is lifted or expires.
   *
   * @param job the job that set it
   */
  record OverrideSet(
      Instant at,
      OperatorOverride override,
      String author,
      String reason,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> job)
      implements LedgerEntry {
    public OverrideSet(Instant at, OperatorOverride override, String author, String reason) {
      this(at, override, author, reason, Optional.empty());
    }
  }

  /**
   * An override ended.
   *
   * @param epoch present if only the outdated mark with this epoch is lifted. A newer mark can
   *     reach the log while this entry is pending.
   */
  record OverrideLifted(
      Instant at,
      String key,
      String author,
      String reason,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> epoch)
      implements LedgerEntry {
    public OverrideLifted(Instant at, String key, String author, String reason) {
      this(at, key, author, reason, Optional.empty());
    }

    boolean lifts(OperatorOverride override) {
      return override.key().equals(key)
          && (epoch.isEmpty()
              || (override instanceof OperatorOverride.ReplicaBehind mark
                  && mark.epoch() == epoch.get()));
    }
  }

  /** A token or the web console's setting has changed. */
  record ConsoleChanged(Instant at, ConsoleChange change, String author, String reason)
      implements LedgerEntry {}

  /** The cluster switches to this format, which all its daemons support. */
  record FormatRaised(Instant at, int format) implements LedgerEntry {}

  /**
   * Updates the cluster's record of heartbeat gaps.
   *
   * @param from the previous failure detection timeout; {@code to} is the new one, and often equal
   */
  record DetectionReviewed(
      Instant at, Experience experience, Duration from, Duration to, String reason)
      implements LedgerEntry {}

  /** Services have started, stopped or failed. */
  record ServicesChanged(Instant at, List<ServiceChange> changes) implements LedgerEntry {
    public ServicesChanged {
      changes = List.copyOf(changes);
    }
  }

  /**
   * The new state of a job.
   *
   * @param reason the administrator's reason for starting it; empty in later entries
   */
  record JobChanged(Instant at, Job job, String reason) implements LedgerEntry {}

  /** An operation has begun or has reached a new phase. */
  record VmOperationChanged(Instant at, VmOperation operation) implements LedgerEntry {}

  /** An operation is over. */
  record VmOperationEnded(Instant at, VmOperation operation) implements LedgerEntry {}

  /** The new record of a typed VM, or (absent) its removal. */
  record VmChanged(Instant at, ResourceId name, Optional<VmRecord> vm) implements LedgerEntry {}

  /** The new backup results of a subject, or (absent) their removal. */
  record BackupChanged(Instant at, BackupSubject subject, Optional<BackupStatus> status)
      implements LedgerEntry {
    public static BackupChanged to(Instant at, BackupStatus status) {
      return new BackupChanged(at, status.subject(), Optional.of(status));
    }

    List<BackupStatus> applyTo(List<BackupStatus> before) {
      return Stream.concat(
              before.stream().filter(other -> !other.subject().equals(subject)), status.stream())
          .toList();
    }
  }

  /** The new results of the checks of the backup repository. */
  record RepositoryChanged(Instant at, RepositoryStatus status) implements LedgerEntry {}

  /** The new state of an image of the library, or (absent) its removal. */
  record ImageChanged(Instant at, String name, Optional<LibraryImage> image)
      implements LedgerEntry {
    public static ImageChanged to(Instant at, LibraryImage image) {
      boolean gone = image.removed() && image.copies().isEmpty();
      return new ImageChanged(at, image.name(), Optional.of(image).filter(_ -> !gone));
    }

    List<LibraryImage> applyTo(List<LibraryImage> before) {
      return Stream.concat(before.stream().filter(old -> !old.name().equals(name)), image.stream())
          .sorted(Comparator.comparing(LibraryImage::name))
          .toList();
    }
  }

  /** The new state of a managed volume, or (absent) its removal. */
  record VolumeChanged(Instant at, ResourceId name, Optional<ManagedVolume> volume)
      implements LedgerEntry {}

  /**
   * An event for the history that changes nothing else.
   *
   * @param code absent in entries of older versions
   */
  record Noted(
      Instant at,
      String text,
      Optional<ResourceId> resource,
      Optional<NodeName> node,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Code> code,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, String> fields)
      implements LedgerEntry {
    public Noted {
      fields = FixedMap.copyOf(fields);
    }

    /** An entry as older versions wrote it. */
    public Noted(Instant at, String text, Optional<ResourceId> resource, Optional<NodeName> node) {
      this(at, text, resource, node, Optional.empty(), new TreeMap<>());
    }

    public static Noted of(
        Instant at, Described event, Optional<ResourceId> resource, Optional<NodeName> node) {
      return new Noted(at, event.text(), resource, node, Optional.of(event.code()), event.fields());
    }
  }
}
