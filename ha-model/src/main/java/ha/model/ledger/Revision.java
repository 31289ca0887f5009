package ha.model.ledger;

import java.time.Instant;

/** One applied version of the definitions; numbers count from 1. */
public record Revision(long number, Instant at, String yaml, String author, String reason) {
  /** What its text is called where a file has a name; applied under that name it is a rollback. */
  public static String label(long number) {
    return "revision " + number;
  }
}
