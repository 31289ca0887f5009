package ha.model.ledger;

import java.time.Instant;

/** An applied version of the configuration, numbered from 1. */
public record Revision(long number, Instant at, String yaml, String author, String reason) {
  /** The pseudo file name of a revision. Applying a text under this name is a rollback. */
  public static String label(long number) {
    return "revision " + number;
  }
}
