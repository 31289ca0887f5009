package ha.core.controller.state;

import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.history.InstanceHistory;
import ha.model.history.InstanceState;
import ha.model.history.OperationOutcome;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The latest result of each operation on one node. Frequently queried state is updated per
 * resource, so that adding a result does not scan all resources.
 */
public final class NodeHistory {
  private final TreeMap<ResourceId, InstanceHistory> resources;
  private final TreeSet<ResourceId> active;
  private final TreeSet<ResourceId> stopFailed;
  private long changes;

  /** Cached until the next change, because every API call needs it. */
  private @Nullable List<OperationRecord> reported;

  public NodeHistory(Collection<OperationRecord> records) {
    resources = new TreeMap<>();
    active = new TreeSet<>();
    stopFailed = new TreeSet<>();
    records.forEach(this::add);
  }

  private NodeHistory(NodeHistory other) {
    resources = new TreeMap<>(other.resources);
    active = new TreeSet<>(other.active);
    stopFailed = new TreeSet<>(other.stopFailed);
  }

  /** A snapshot that shares the immutable per-resource histories. */
  NodeHistory copy() {
    return new NodeHistory(this);
  }

  public void add(OperationRecord record) {
    change(record.resource(), known -> known.with(record));
  }

  private InstanceHistory of(ResourceId resource) {
    return resources.getOrDefault(resource, InstanceHistory.NOTHING);
  }

  private void change(ResourceId resource, UnaryOperator<InstanceHistory> change) {
    reported = null;
    InstanceHistory next = change.apply(of(resource));
    boolean news =
        next.isEmpty() ? resources.remove(resource) != null : resources.put(resource, next) == null;
    news |= keep(active, resource, next.state().mayRun());
    changes += news ? 1 : 0;
    keep(stopFailed, resource, next.hasFailedToStop());
  }

  private static boolean keep(Set<ResourceId> set, ResourceId resource, boolean isIn) {
    return isIn ? set.add(resource) : set.remove(resource);
  }

  public void clear() {
    changes++;
    reported = null;
    resources.clear();
    active.clear();
    stopFailed.clear();
  }

  public boolean isEmpty() {
    return resources.isEmpty();
  }

  public void removeRecurring(OperationKey key) {
    change(key.resource(), known -> known.unwatched(key));
  }

  /**
   * Forgets {@code resource}; with a base name, all of its instances.
   *
   * @return those of them that were active
   */
  public List<ResourceId> forget(ResourceId resource) {
    List<ResourceId> wereActive = activeInstances(resource);
    instances(resource).forEach(id -> change(id, _ -> InstanceHistory.NOTHING));
    return wereActive;
  }

  /** The recurring monitors of a resource and of its numbered instances. */
  public List<OperationKey> monitors(ResourceId resource) {
    return instances(resource).stream()
        .flatMap(id -> latest(id).stream())
        .filter(result -> !result.interval().isZero())
        .map(OperationRecord::key)
        .toList();
  }

  /** The state of a resource, or of each of its instances, of which results are known. */
  public List<InstanceState> states(ResourceId resource) {
    return instances(resource).stream().map(id -> of(id).state()).toList();
  }

  /** The newest result of a resource or of one of its instances. */
  public Optional<OperationRecord> newest(ResourceId resource) {
    return instances(resource).stream()
        .flatMap(id -> latest(id).stream())
        .max(Comparator.comparingInt(OperationRecord::callId));
  }

  List<ResourceId> activeInstances(ResourceId resource) {
    return instances(resource).stream().filter(active::contains).toList();
  }

  private List<ResourceId> instances(ResourceId resource) {
    return resources.tailMap(resource, true).keySet().stream()
        .takeWhile(id -> id.value().startsWith(resource.value()))
        .filter(id -> id.equals(resource) || id.base().equals(resource.value()))
        .toList();
  }

  /**
   * Removes the timestamps from results that precede an incoming migration. If this node's clock is
   * ahead of the source's, they would falsely show that the resource has left again (safety rule
   * S2).
   */
  public void undate(ResourceId resource) {
    change(resource, known -> known.changed(OperationRecord::undated));
  }

  /** The monitors that were failing when their resource stopped, unless it has started since. */
  List<OperationRecord> failingAtStop() {
    return inOrder(List.of(InstanceHistory::failingAtStop));
  }

  /** Oldest first. */
  public List<OperationRecord> records() {
    return inOrder(List.of(InstanceHistory::latest));
  }

  /** All records needed to reconstruct this history, oldest first. */
  public List<OperationRecord> reported() {
    List<OperationRecord> known = reported;
    if (known == null) {
      known = inOrder(List.of(InstanceHistory::latest, InstanceHistory::failingAtStop));
      reported = known;
    }
    return known;
  }

  private List<OperationRecord> inOrder(
      List<Function<InstanceHistory, List<OperationRecord>>> parts) {
    return parts.stream()
        .flatMap(part -> resources.values().stream().map(part).flatMap(List::stream))
        .sorted(Comparator.comparingInt(OperationRecord::callId))
        .toList();
  }

  /** A counter that increases when the set of known or active resources changes. */
  public long changes() {
    return changes;
  }

  /** Instances that the history shows started (or promoted) and not stopped since; a view. */
  public SortedSet<ResourceId> active() {
    return Collections.unmodifiableSortedSet(active);
  }

  /**
   * Active instances whose newest stop did not succeed, and that were not started since; a view.
   */
  public SortedSet<ResourceId> stopFailed() {
    return Collections.unmodifiableSortedSet(stopFailed);
  }

  /** The instances for which the latest result of any operation is a failure. */
  public SortedSet<ResourceId> failed() {
    return resources.entrySet().stream()
        .filter(e -> e.getValue().hasFailed())
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The latest result of each operation of the resource, oldest first. */
  public List<OperationRecord> latest(ResourceId resource) {
    return of(resource).latest();
  }

  /** Whether this history has no operation that changed the state of the resource. */
  public boolean onlyMonitored(ResourceId resource) {
    return instances(resource).stream()
        .flatMap(instance -> latest(instance).stream())
        .allMatch(result -> List.of("monitor", "notify").contains(result.operation()));
  }

  /** Whether the resource is or may be promoted. */
  public boolean isPromoted(ResourceId resource) {
    return of(resource).state().mayBePromoted();
  }

  /**
   * Whether a monitor for the former role has correctly found the current role. Such a monitor
   * keeps running after a promotion or demotion, until a plan cancels it.
   */
  public boolean hasOutlivedRole(OperationRecord result) {
    if (result.status() != Status.DONE) {
      return false;
    }
    int found = OperationOutcome.exitCode(result);
    InstanceState state = of(result.resource()).state();
    return switch (result.expectedExitCode()) {
      case OcfExitCode.RUNNING_PROMOTED -> found == OcfExitCode.OK && !state.mayBePromoted();
      case OcfExitCode.OK ->
          found == OcfExitCode.RUNNING_PROMOTED
              && state.role().equals(Optional.of(Role.PROMOTED))
              && state.failure().isEmpty();
      default -> false;
    };
  }

  /**
   * Whether a successful repeat of a monitor has crossed its cancellation. Recording it would make
   * the monitor appear active, so that no plan would start it again.
   */
  public boolean hasOutlivedMonitor(OperationRecord repeat) {
    return !repeat.interval().isZero()
        && OperationOutcome.isAsPlanned(repeat)
        && latest(repeat.resource()).stream().noneMatch(known -> known.key().equals(repeat.key()));
  }
}
