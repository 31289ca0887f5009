package ha.api;

import java.util.List;

/**
 * Who has changed something through one node's doors, or has tried to.
 *
 * @param entries the oldest first
 * @param more there are older ones
 */
public record AuditPage(List<AuditEntry> entries, boolean more) {
  public AuditPage {
    entries = List.copyOf(entries);
  }
}
