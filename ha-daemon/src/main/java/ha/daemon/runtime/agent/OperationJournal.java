package ha.daemon.runtime.agent;

import ha.agents.ResourceNotes;
import ha.core.controller.state.InterruptedOperation;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.history.OperationOutcome;
import ha.model.json.Json;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OperationRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records each operation that changes a resource, from its beginning until the resource is in a
 * known state again. The next daemon finds the records of interrupted and failed operations, even
 * if their processes are gone. A reboot removes the records.
 */
final class OperationJournal {
  private static final Logger LOG = LoggerFactory.getLogger(OperationJournal.class);

  private final ResourceNotes notes;

  OperationJournal(Path directory) {
    this.notes = new ResourceNotes(directory);
    // The first serialization of a type is slow, and a takeover must not wait for it.
    var _ =
        Json.text(
            new InterruptedOperation(new ResourceId("warm-up"), AgentRef.parse("dummy"), "start"));
  }

  /**
   * The operations that an earlier daemon did not complete.
   *
   * @throws IOException if the journal cannot be read
   */
  List<InterruptedOperation> interrupted() throws IOException {
    return notes.all().values().stream()
        .map(text -> Json.read(text, InterruptedOperation.class))
        .toList();
  }

  void beginning(PlannedAction.Operation action) {
    if (!InterruptedOperation.changesResource(action.operation())) {
      return;
    }
    try {
      notes.put(
          action.resource(),
          Json.text(
              new InterruptedOperation(action.resource(), action.agent(), action.operation())));
    } catch (IOException e) {
      LOG.warn(
          "Cannot record the {} of {}. If the daemon crashes now, the resource will be probed but"
              + " not stopped: {}",
          action.operation(),
          action.resource(),
          e.toString());
    }
  }

  void ended(OperationRecord result) {
    boolean known =
        InterruptedOperation.changesResource(result.operation())
            ? !InterruptedOperation.needsStop(result)
            : OperationOutcome.of(result) == OperationOutcome.AS_EXPECTED;
    if (!known) {
      return;
    }
    try {
      notes.forget(result.resource());
    } catch (IOException e) {
      LOG.warn("Cannot remove the operation record of {}: {}", result.resource(), e.toString());
    }
  }
}
