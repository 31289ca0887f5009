package ha.api;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Who has changed something through one node's doors, or has tried to.
 *
 * @param entries the oldest first
 * @param more there are older ones
 */
public record AuditPage(List<AuditEntry> entries, boolean more) {
  /** So many where no limit is asked for. */
  public static final int USUAL_LIMIT = 200;

  public AuditPage {
    entries = List.copyOf(entries);
  }

  /** The newest of {@code all}, which are in any order; one at least. */
  public static AuditPage newest(Stream<AuditEntry> all, int limit) {
    List<AuditEntry> sorted = all.sorted(Comparator.comparing(AuditEntry::at)).toList();
    int older = Math.max(0, sorted.size() - Math.max(1, limit));
    return new AuditPage(sorted.subList(older, sorted.size()), older > 0);
  }
}
