package ha.core.api;

import ha.api.ProgressPage;
import ha.api.ProgressPage.ProgressEvent;
import ha.model.ResourceId;
import ha.model.Term;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;

/**
 * Recent events, for clients that follow the progress. A cursor is {@code TERM.NUMBER}, or {@code
 * TERM.NUMBERs} if the cluster was settled.
 */
public final class ProgressFeed {
  private static final int KEPT = 1000;

  private final Deque<ProgressEvent> events = new ArrayDeque<>();
  private Term term = Term.NONE;
  private long newest;
  private boolean settled;
  private Supplier<Optional<SortedSet<ResourceId>>> busy = Optional::empty;

  /** Sets the source of {@link ProgressPage#busy}. It is queried only when a page is requested. */
  public void setBusySource(Supplier<Optional<SortedSet<ResourceId>>> source) {
    busy = source;
  }

  /** Starts a new term. Clients with a cursor of an earlier term see a gap. */
  public void termBegan(Term began) {
    term = began;
  }

  public void add(ProgressEvent event) {
    newest++;
    events.add(event);
    if (events.size() > KEPT) {
      events.remove();
    }
  }

  /** Sets whether the cluster is settled. A change wakes up waiting clients. */
  public void settled(boolean now) {
    settled = now;
  }

  /** The current position, including whether the cluster is settled. */
  public String cursor() {
    return term + "." + newest + (settled ? "s" : "");
  }

  /** All retained events, oldest first. */
  List<ProgressEvent> all() {
    return List.copyOf(events);
  }

  /** Whether there is anything after {@code cursor}. */
  public boolean hasNews(Optional<String> cursor) {
    return cursor.isPresent() && !cursor.get().equals(cursor());
  }

  /** The events after {@code cursor}. Without a cursor, the page is empty. */
  public ProgressPage after(Optional<String> cursor) {
    if (cursor.isEmpty()) {
      return new ProgressPage(cursor(), false, settled, List.of());
    }
    long seen = number(cursor.get());
    long oldest = newest - events.size();
    boolean gap = seen < oldest || seen > newest || !cursor.get().startsWith(term + ".");
    long from = seen > newest ? oldest : Math.max(seen, oldest);
    List<ProgressEvent> page = events.stream().skip(from - oldest).toList();
    return new ProgressPage(
        cursor(), gap, settled, page, settled ? Optional.empty() : busy.get().map(List::copyOf));
  }

  private static long number(String cursor) {
    String digits = cursor.substring(cursor.indexOf('.') + 1).replace("s", "");
    return digits.matches("[0-9]{1,18}") ? Long.parseLong(digits) : 0;
  }
}
