package ha.api;

import ha.model.NodeName;
import ha.model.definition.AccessRole;
import java.time.Instant;
import java.util.Optional;

/**
 * One request in the audit log.
 *
 * @param at the time of the response (UTC)
 * @param node the node that received the request
 * @param user the caller, such as {@code anna(root)} with sudo; empty if unknown
 * @param browser the client address, if the request came through the console
 * @param role the user's role at that time
 * @param what describes the request; contains no secret
 * @param reason the reason that the user gave, or empty
 * @param detail why the request was not executed, or empty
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

  public enum Result {
    ALLOWED,
    /** The caller may not do this. */
    REFUSED,
    /** The request was permitted, but it failed or got no response. */
    FAILED
  }
}
