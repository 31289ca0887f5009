package ha.api;

import ha.model.NodeName;
import ha.model.definition.AccessRole;
import java.time.Instant;
import java.util.Optional;

/**
 * One call in the audit.
 *
 * @param at when it was answered (UTC)
 * @param node that was asked
 * @param user {@code anna(root)} behind sudo; empty: nobody who is known
 * @param browser its address, if the call came through the console and not through the socket
 * @param role that the user had then
 * @param what was asked for; holds no secret
 * @param reason that the user gave, or empty
 * @param detail why it was not done, or empty
 */
public record AuditEntry(
    Instant at,
    NodeName node,
    String user,
    Optional<String> browser,
    Optional<AccessRole> role,
    String what,
    String reason,
    Result result,
    String detail) {

  /** What came of a call. */
  public enum Result {
    ALLOWED,
    /** The caller may not do this. */
    REFUSED,
    /** The caller may, but the cluster did not do it, or did not answer. */
    FAILED
  }
}
