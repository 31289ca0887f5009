package ha.daemon.runtime.agent;

import ha.agents.ResourceNotes;
import ha.core.controller.state.IncomingMigrations;
import ha.model.ResourceId;
import ha.model.snapshot.OperationRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the resources that a live migration may have activated on this node without a local
 * operation. A later daemon then repeats a slow probe instead of failing the VM (safety rule S16).
 * The log cannot replace this record, because a new leader ends an interrupted migration before the
 * target has been probed. A reboot removes the records.
 */
final class ArrivalJournal {
  private static final Logger LOG = LoggerFactory.getLogger(ArrivalJournal.class);

  private final ResourceNotes notes;

  ArrivalJournal(Path directory) {
    this.notes = new ResourceNotes(directory);
  }

  /**
   * The resources that may have arrived.
   *
   * @throws IOException if the journal cannot be read
   */
  List<ResourceId> expected() throws IOException {
    return List.copyOf(notes.all().keySet());
  }

  void expect(ResourceId resource) {
    try {
      notes.put(resource, "expected");
    } catch (IOException e) {
      LOG.warn("Cannot record the migration of {} to this node: {}", resource, e.toString());
    }
  }

  void ended(OperationRecord result) {
    if (!IncomingMigrations.isSettledBy(result)) {
      return;
    }
    try {
      notes.forget(result.resource());
    } catch (IOException e) {
      LOG.warn("Cannot remove the migration record of {}: {}", result.resource(), e.toString());
    }
  }
}
