package ha.simulation.world;

import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.IncomingMigrations;
import ha.core.controller.state.InterruptedOperation;
import ha.core.controller.state.OrphanedResource;
import ha.membership.ledger.LastMan;
import ha.model.ResourceId;
import ha.model.history.OperationOutcome;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The notes that outlive a daemon but not a reboot. They follow the rules of the daemon's {@code
 * OperationJournal}, {@code ArrivalJournal}, {@code StartParameters} and {@code BootMarker}.
 */
final class RunDirectory {
  private final Map<ResourceId, InterruptedOperation> unfinished = new TreeMap<>();
  private final Map<ResourceId, OrphanedResource> started = new TreeMap<>();

  private final Map<ResourceId, SortedMap<String, String>> parameters = new TreeMap<>();
  private final Set<ResourceId> arriving = new TreeSet<>();
  private Optional<LastMan> lastMan = Optional.empty();

  /** Whether the list of volumes that are written alone has changed since this boot. */
  boolean wroteAlone;

  void clear() {
    wroteAlone = false;
    parameters.clear();
    lastMan = Optional.empty();
    unfinished.clear();
    started.clear();
    arriving.clear();
  }

  /** Keeps a copy of a last-man record that a daemon is about to store. */
  void storing(Optional<LastMan> record) {
    lastMan = record;
  }

  /** Whether the stored last-man record was written since this boot. */
  boolean isCurrent(Optional<LastMan> stored) {
    return stored.isPresent() && stored.equals(lastMan);
  }

  /** The first event of a new daemon. */
  CoreEvent inheritance(World world) {
    return new CoreEvent.Inherited(
        world.has(Weakness.FORGET_INTERRUPTED) ? List.of() : List.copyOf(unfinished.values()),
        world.has(Weakness.APPLY_IGNORES_RENAME) ? List.of() : List.copyOf(started.values()));
  }

  void mayArrive(ResourceId resource) {
    arriving.add(resource);
  }

  /** The resources that a new daemon expects to be active. */
  List<ResourceId> leftActive() {
    return Stream.concat(started.keySet().stream(), arriving.stream()).toList();
  }

  /** A stop or demote gets the parameters of the start, even if the resource was removed. */
  SortedMap<String, String> parameters(PlannedAction.Operation action) {
    return Set.of("stop", "demote").contains(action.operation())
        ? parameters.getOrDefault(action.base(), action.parameters())
        : action.parameters();
  }

  void beginning(PlannedAction.Operation action) {
    String operation = action.operation();
    if (InterruptedOperation.changesResource(operation)) {
      unfinished.put(
          action.resource(),
          new InterruptedOperation(action.resource(), action.agent(), operation));
    }
    if (operation.equals("start") || operation.equals("migrate_from")) {
      remember(action);
    }
  }

  void ended(PlannedAction.Operation action, Outcome outcome, OperationRecord result) {
    boolean known =
        InterruptedOperation.changesResource(result.operation())
            ? !InterruptedOperation.needsStop(result)
            : OperationOutcome.of(result) == OperationOutcome.AS_EXPECTED;
    if (known) {
      unfinished.remove(result.resource());
    }
    if (IncomingMigrations.isSettledBy(result)) {
      arriving.remove(result.resource());
    }
    boolean probe = action.key().probes();
    boolean absent = outcome.is(OcfExitCode.NOT_RUNNING) && action.resource().equals(action.base());
    if (probe && (outcome.isOk() || outcome.is(OcfExitCode.RUNNING_PROMOTED))) {
      remember(action);
    } else if ((probe && absent) || (action.operation().equals("stop") && outcome.isOk())) {
      started.remove(action.base());
    }
  }

  private void remember(PlannedAction.Operation action) {
    parameters.put(action.base(), action.parameters());
    started.put(action.base(), new OrphanedResource(action.base(), action.agent()));
  }
}
