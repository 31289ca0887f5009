package ha.api;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The changes that were made or attempted through one node's socket or console.
 *
 * @param entries oldest first
 * @param more true if there are older entries
 */
public record AuditPage(List<AuditEntry> entries, boolean more) {
  /** The default limit. */
  public static final int USUAL_LIMIT = 200;

  public AuditPage {
    entries = List.copyOf(entries);
  }

  /** The latest entries of {@code all}, which may be unsorted. The minimum limit is 1. */
  public static AuditPage newest(Stream<AuditEntry> all, int limit) {
    List<AuditEntry> sorted = all.sorted(Comparator.comparing(AuditEntry::at)).toList();
    int older = Math.max(0, sorted.size() - Math.max(1, limit));
    return new AuditPage(sorted.subList(older, sorted.size()), older > 0);
  }
}
