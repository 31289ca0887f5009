package ha.api;

import ha.model.ledger.HistoryEvent;
import java.util.List;

/**
 * A part of the history.
 *
 * @param events oldest first
 * @param more true if older events matched too, but exceeded the limit
 */
public record HistoryPage(List<HistoryEvent> events, boolean more) {
  /** The default limit. */
  public static final int USUAL_LIMIT = 500;

  public HistoryPage {
    events = List.copyOf(events);
  }

  /** The latest events of {@code all}, which is sorted oldest first. The minimum limit is 1. */
  public static HistoryPage newest(List<HistoryEvent> all, int limit) {
    int older = Math.max(0, all.size() - Math.max(1, limit));
    return new HistoryPage(all.subList(older, all.size()), older > 0);
  }
}
