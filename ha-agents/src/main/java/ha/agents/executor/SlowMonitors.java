package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Promoted;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.Operation;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps a recurring monitor without an answer from failing a VM or its storage (safety rule S16).
 * The resource keeps the role that its agent confirmed last, and is reported as degraded.
 */
final class SlowMonitors {
  private static final String REASON =
      "its monitor gets no answer, so its current state is unknown; the cluster leaves it running";

  /** About five minutes with the usual timeouts. A probe delays all stops and starts of the VM. */
  static final int MAX_PROBE_ATTEMPTS = 15;

  private final Map<ResourceId, Integer> unansweredProbes = new TreeMap<>();
  private final Set<String> inherited = new TreeSet<>();
  private final Map<ResourceId, AgentResult> confirmed = new TreeMap<>();
  private Set<String> vmStorage = Set.of();

  void vmStorage(Set<String> resources) {
    vmStorage = resources;
  }

  void inherit(List<ResourceId> resources) {
    resources.forEach(resource -> inherited.add(resource.base()));
  }

  /**
   * Counts an unanswered probe of a resource that was last seen on this node or migrated to it, and
   * returns whether to repeat it. A substitute is not possible, because a new daemon does not know
   * the role.
   */
  boolean retriesProbe(PlannedAction.Operation action, AgentResult result) {
    AgentResult last = confirmed.get(action.resource());
    return action.key().probes()
        && isUnanswered(action, result)
        && (action.expectedExitCode() == OcfExitCode.OK
            || last instanceof Ok
            || last instanceof Promoted
            || inherited.contains(action.resource().base()))
        && unansweredProbes.merge(action.resource(), 1, Integer::sum) < MAX_PROBE_ATTEMPTS;
  }

  /** Records the result of any operation, as it is reported to the cluster. */
  void ended(PlannedAction.Operation action, AgentResult result) {
    ResourceId resource = action.resource();
    boolean ok = result instanceof Ok;
    unansweredProbes.remove(resource);
    inherited.remove(resource.base());
    switch (Operation.named(action.operation()).orElse(Operation.NOTIFY)) {
      case MONITOR, START, DEMOTE, MIGRATE_FROM -> confirmed.put(resource, result);
      case PROMOTE -> confirmed.put(resource, ok ? AgentResult.PROMOTED : result);
      case STOP, FORCE_STOP -> confirmed.remove(resource);
      case MIGRATE_TO -> {
        // After a success or without an answer, the VM may have left.
        if (!(result instanceof AgentResult.Failed)) {
          confirmed.remove(resource);
        }
      }
      case NOTIFY, RELOAD, VALIDATE -> {}
    }
  }

  /** The agent has noticed that the resource has ended. */
  void forget(ResourceId resource) {
    confirmed.remove(resource);
  }

  /** The result to report instead of a missing answer. Empty if the usual rules apply. */
  Optional<AgentResult> substitute(PlannedAction.Operation action, AgentResult result) {
    if (!action.key().recurs() || !isUnanswered(action, result)) {
      return Optional.empty();
    }
    return switch (confirmed.getOrDefault(action.resource(), result)) {
      case Ok _ -> Optional.of(new Ok(true, REASON));
      case Promoted _ -> Optional.of(new Promoted(true, REASON));
      case AgentResult _ -> Optional.empty();
    };
  }

  /**
   * Whether a monitor for the stopped role got no answer. If that were reported as a failure, the
   * scheduler would assume a second copy and restart the running VM.
   */
  boolean isUnansweredOnSpare(PlannedAction.Operation action, AgentResult result) {
    return isUnanswered(action, result)
        && action.expectedExitCode() == OcfExitCode.NOT_RUNNING
        && confirmed.get(action.resource()) instanceof NotRunning;
  }

  private boolean isUnanswered(PlannedAction.Operation action, AgentResult result) {
    return (result instanceof TimedOut || result instanceof Unknown)
        && (action.agent().has(AgentTrait.VIRTUAL_MACHINE)
            || action.agent().has(AgentTrait.DRBD)
            || vmStorage.contains(action.resource().base()));
  }
}
