package ha.daemon.runtime.agent;

import ha.agents.AgentResult;
import ha.agents.ResourceNotes;
import ha.core.controller.state.OrphanedResource;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.json.Json;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.GuestDigest;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.policy.actions.Reloads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the parameters with which each resource was started on this node. The stop must use them
 * even if the resource was changed or removed; otherwise, an old virtual IP would remain, for
 * example. Like the resources, the data survives a daemon restart but not a reboot.
 */
final class StartParameters {
  private static final Logger LOG = LoggerFactory.getLogger(StartParameters.class);

  private final ResourceNotes remembered;

  /**
   * The agent and parameters of a start.
   *
   * @param common the parameters of all operations
   * @param own the parameters specific to the start operation
   */
  private record Started(
      AgentRef agent, SortedMap<String, String> common, SortedMap<String, String> own) {}

  StartParameters(Path directory) {
    this.remembered = new ResourceNotes(directory);
    // Warm up Jackson. Its first use of a type is slow, and would delay a takeover by a spare node.
    var _ = Json.text(new Started(AgentRef.parse("dummy"), new TreeMap<>(), new TreeMap<>()));
  }

  /**
   * The resources that an earlier daemon started and did not stop.
   *
   * @throws IOException if the notes cannot be listed
   */
  List<OrphanedResource> leftovers() throws IOException {
    return remembered.all().entrySet().stream()
        .map(note ->
            new OrphanedResource(note.getKey(), Json.read(note.getValue(), Started.class).agent()))
        .toList();
  }

  /** The parameters for the agent. Called on the operation's thread when the operation starts. */
  SortedMap<String, String> parametersOf(PlannedAction.Operation action) {
    return switch (action.operation()) {
      case "start", "migrate_from" -> {
        remember(action);
        yield action.parameters();
      }
      case "stop", "demote" -> asStarted(action);
      case String ignored -> action.parameters();
    };
  }

  /** Parameters with which a probe finds the resource running can also stop it. */
  void ended(PlannedAction.Operation action, AgentResult result) {
    boolean runs = result instanceof AgentResult.Ok || result instanceof AgentResult.Promoted;
    boolean found = action.operation().equals("monitor") && action.interval().isZero();
    if (runs && (found || action.operation().equals(Reloads.RELOAD))) {
      remember(action);
    } else if (action.operation().equals("stop") && result instanceof AgentResult.Ok) {
      forget(action.base());
    } else if (found && result instanceof AgentResult.NotRunning && isAsStarted(action)) {
      forget(action.base());
    }
  }

  /**
   * A probe with new parameters may miss a resource that was started with the old ones. Such a
   * result is turned into a failure, so that a stop with the old parameters follows.
   */
  OperationRecord checked(PlannedAction.Operation action, OperationRecord result) {
    boolean missed =
        action.key().probes()
            && result.exitCode() == OcfExitCode.NOT_RUNNING
            && action.resource().equals(action.base())
            && !isAsStarted(action);
    return missed
        ? result.answered(
            new OperationRecord.Answer(
                OperationRecord.Status.DONE,
                OcfExitCode.GENERIC_ERROR,
                result.expectedExitCode(),
                "the resource was started with different parameters and has not been stopped"))
        : result;
  }

  /** Whether the operation has the name and parameters with which the resource was started. */
  private boolean isAsStarted(PlannedAction.Operation action) {
    return action.resource().equals(action.base()) && asStarted(action).equals(action.parameters());
  }

  private void remember(PlannedAction.Operation action) {
    SortedMap<String, String> common = new TreeMap<>(action.parameters());
    common.keySet().removeAll(action.ownParameters().keySet());
    try {
      remembered.put(
          action.base(), Json.text(new Started(action.agent(), common, action.ownParameters())));
    } catch (IOException e) {
      LOG.warn(
          "Cannot record the start parameters of {}, so the stop operation will use the parameters"
              + " that are configured at that time: {}",
          action.base(),
          e.toString());
    }
  }

  private SortedMap<String, String> asStarted(PlannedAction.Operation action) {
    return remembered
        .of(action.base())
        .map(text -> Json.read(text, Started.class))
        .filter(started -> started.agent().equals(action.agent()))
        // A VM takes over changed agent settings without a restart.
        .filter(started ->
            !GuestDigest.isSameGuest(
                action.agent(), action.base(), started.common(), action.parameters()))
        .map(started -> {
          // The start's own parameters may have hidden common ones. Use the configured values for
          // those, or the start's values if the resource is no longer configured.
          SortedMap<String, String> all =
              new TreeMap<>(action.parameters().isEmpty() ? started.own() : action.parameters());
          all.keySet().retainAll(started.own().keySet());
          all.putAll(started.common());
          all.putAll(action.ownParameters());
          return all;
        })
        .orElse(action.parameters());
  }

  private void forget(ResourceId base) {
    try {
      remembered.forget(base);
    } catch (IOException e) {
      LOG.warn("Cannot remove the recorded start parameters of {}: {}", base, e.toString());
    }
  }
}
