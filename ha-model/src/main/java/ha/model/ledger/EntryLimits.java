package ha.model.ledger;

import ha.model.limit.Bounds;
import ha.model.limit.FieldBounds;
import java.util.Map;

/**
 * The bounds of every field of a log entry and of the cluster state.
 *
 * <p>An entry is clamped, never refused: it reports something that has happened, or an older
 * version has already committed it.
 */
public final class EntryLimits {
  /** Longer than any text of a request, so that accepted requests are recorded in full. */
  private static final Bounds TEXT = Bounds.DEFAULT.withCharacters(8192);

  private static final Bounds ATTRIBUTE = Bounds.DEFAULT.withCharacters(65_536);

  public static final FieldBounds FIELDS =
      new FieldBounds(
          TEXT,
          Map.of(
              "yaml",
              Bounds.CONFIGURATION,
              "expires",
              Bounds.EXPIRY,
              "value",
              ATTRIBUTE,
              "attributes",
              ATTRIBUTE));

  private EntryLimits() {}
}
