package ha.model.job;

import ha.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/**
 * The result of one rehearsal.
 *
 * @param server the server on which a step has failed; for a migration, its target
 * @param note the cause of a failure or of a skip
 */
public record RehearsalResult(
    Instant at, RehearsalOutcome outcome, Optional<NodeName> server, String note) {
  /** The names are stored in the replicated log. */
  public enum RehearsalOutcome {
    PASSED,
    SKIPPED,
    /** The server could not promote the volume or start the VM, so a failover would fail too. */
    START_FAILED,
    MIGRATION_FAILED,
    /** Another step has failed, such as the creation of the volume. */
    FAILED
  }

  private static final int MAX_NOTE = 600;

  public RehearsalResult {
    note = note.substring(0, Math.min(note.length(), MAX_NOTE));
  }

  public String text() {
    return switch (outcome) {
      case PASSED -> "the rehearsal has passed";
      case SKIPPED -> "the rehearsal was skipped: " + note;
      case START_FAILED, MIGRATION_FAILED, FAILED -> "the rehearsal has failed: " + note;
    };
  }

  public boolean hasFailed() {
    return outcome != RehearsalOutcome.PASSED && outcome != RehearsalOutcome.SKIPPED;
  }
}
